package dev.kaptan.api.model.validation;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Orders the values of an enum as upstream's "Unsupported value" errors list them. */
final class SupportedValues {

    /**
     * The enums that upstream does not sort, by the end of their field's path, which starts with
     * {@code ^}.
     */
    private static final Map<String, List<String>> UNSORTED =
            Map.ofEntries(
                    entry("conditions..type", "Issued Denied Failed"),
                    entry("completionMode", "NonIndexed Indexed"),
                    entry("dnsPolicy", "ClusterFirstWithHostNet ClusterFirst Default None"),
                    entry("effect", "NoSchedule PreferNoSchedule NoExecute"),
                    entry("gress.ports.protocol", "TCP UDP SCTP"),
                    entry("keyType", "RSA3072 RSA4096 ECDSAP256 ECDSAP384 ECDSAP521 ED25519"),
                    entry("parameterNotFoundAction", "Deny Allow"),
                    entry("policyTypes", "Ingress Egress"),
                    entry("preemptionPolicy", "PreemptLowerPriority Never"),
                    entry("roleRef.kind", "Role ClusterRole"),
                    entry("spec.restartPolicy", "Always OnFailure Never"),
                    entry("^subjects.kind", "ServiceAccount User Group"),
                    entry("target.kind", "Node <empty>"),
                    entry("terminationMessagePolicy", "File FallbackToLogsOnError"),
                    entry("trafficDistribution", "PreferClose PreferSameZone PreferSameNode"),
                    entry("volumeLifecycleModes", "Persistent Ephemeral"),
                    entry("whenDeleted", "Retain Delete"),
                    entry("whenScaled", "Retain Delete"));

    private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

    private SupportedValues() {}

    private static Map.Entry<String, List<String>> entry(String pathEnd, String values) {
        return Map.entry(pathEnd, List.of(values.split(" ")));
    }

    static List<String> ordered(String path, Collection<String> values) {
        String plain = "^" + INDEX.matcher(path).replaceAll("");
        return UNSORTED.entrySet().stream()
                .filter(each -> plain.endsWith(each.getKey()))
                .map(Map.Entry::getValue)
                .filter(listed -> listed.size() == values.size() && listed.containsAll(values))
                .findFirst()
                .orElseGet(() -> values.stream().sorted().toList());
    }
}
