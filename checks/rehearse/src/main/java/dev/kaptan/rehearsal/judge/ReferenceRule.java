package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.timeline.ObjectFields;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reports the references between objects that resolved before the upgrade, and no longer do. */
final class ReferenceRule {

    /**
     * A field that refers to another object: a name, or an object with {@code name} and optionally
     * {@code kind}, {@code namespace} and {@code port}.
     *
     * @param kinds a pattern for the kinds that have it
     * @param path leads through lists
     * @param target the kind, unless the field names one
     */
    private record Field(String kinds, String path, String target, Verdict verdict) {}

    /** What the Pods themselves need is left to the kubelet; see {@link ReadinessRule}. */
    private static final List<Field> FIELDS =
            List.of(
                    new Field(
                            "Ingress",
                            "spec.rules.http.paths.backend.service",
                            "Service",
                            Verdict.NO_ENDPOINTS),
                    new Field(
                            "Ingress",
                            "spec.defaultBackend.service",
                            "Service",
                            Verdict.NO_ENDPOINTS),
                    new Field("Ingress", "spec.tls.secretName", "Secret", Verdict.UNRESOLVED),
                    new Field(
                            "Ingress", "spec.ingressClassName", "IngressClass", Verdict.UNRESOLVED),
                    new Field(
                            "(HTTP|GRPC|TLS|TCP|UDP)Route",
                            "spec.rules.backendRefs",
                            "Service",
                            Verdict.NO_ENDPOINTS),
                    new Field(
                            "(HTTP|GRPC|TLS|TCP|UDP)Route",
                            "spec.parentRefs",
                            "Gateway",
                            Verdict.UNRESOLVED),
                    new Field(
                            "Gateway",
                            "spec.listeners.tls.certificateRefs",
                            "Secret",
                            Verdict.UNRESOLVED),
                    new Field(
                            "(Mutating|Validating)WebhookConfiguration",
                            "webhooks.clientConfig.service",
                            "Service",
                            Verdict.NO_ENDPOINTS),
                    new Field("APIService", "spec.service", "Service", Verdict.NO_ENDPOINTS),
                    new Field(
                            ObjectRef.CRD,
                            "spec.conversion.webhook.clientConfig.service",
                            "Service",
                            Verdict.NO_ENDPOINTS),
                    new Field("(Cluster)?RoleBinding", "roleRef", "Role", Verdict.FORBIDDEN),
                    new Field(
                            "HorizontalPodAutoscaler",
                            "spec.scaleTargetRef",
                            "Deployment",
                            Verdict.UNRESOLVED),
                    new Field("StatefulSet", "spec.serviceName", "Service", Verdict.UNRESOLVED),
                    new Field(
                            "Deployment|StatefulSet|DaemonSet",
                            "spec.template.spec.imagePullSecrets",
                            "Secret",
                            Verdict.UNRESOLVED),
                    new Field("ServiceAccount", "imagePullSecrets", "Secret", Verdict.UNRESOLVED),
                    new Field("Certificate", "spec.issuerRef", "Issuer", Verdict.UNRESOLVED));

    /** The kinds that a release rarely expects from elsewhere. */
    private static final Set<String> OWN_KINDS =
            Set.of("Service", "Role", "ClusterRole", "Deployment", "StatefulSet");

    /**
     * @param port a name or a number; empty if any will do
     */
    private record Target(String kind, String namespace, String name, String port) {}

    private final Map<ObjectRef, ObjectNode> objects;
    private final Map<List<String>, ObjectNode> byName = new HashMap<>();

    /**
     * The cluster's copies of APIServices and CRDs lack their Services, since nothing is called.
     */
    private ReferenceRule(Transition.Side side) {
        objects = new TreeMap<>(side.state().objects());
        side.manifests()
                .forEach((ref, manifest) -> {
                    if (ref.is("APIService") || ref.is(ObjectRef.CRD)) {
                        objects.replace(ref, manifest.object());
                    }
                });
        objects.forEach((ref, object) ->
                byName.put(List.of(ref.kind(), ref.namespace(), ref.name()), object));
    }

    static List<UpgradeFinding> apply(Transition upgrade) {
        var before = new ReferenceRule(upgrade.before());
        var after = new ReferenceRule(upgrade.after());
        var findings = new ArrayList<UpgradeFinding>();
        for (var field : FIELDS) {
            var kinds = Pattern.compile(field.kinds).asMatchPredicate();
            for (var ref :
                    after.objects.keySet().stream()
                            .filter(each -> kinds.test(each.kind()))
                            .toList()) {
                var earlier = before.targets(field, ref);
                boolean worked = !earlier.isEmpty() && earlier.stream().allMatch(before::resolves);
                for (var target : after.targets(field, ref)) {
                    boolean lost = before.resolves(target) && !isAssumed(before.find(target));
                    boolean wrongPort = after.find(target) != null && !earlier.contains(target);
                    if (!after.resolves(target)
                            && (lost || wrongPort || (worked && !earlier.contains(target)))) {
                        after.affected(field, ref)
                                .forEach(each ->
                                        findings.add(
                                                after.finding(field, each, ref, target)
                                                        .warningIf(
                                                                !lost
                                                                        && !OWN_KINDS.contains(
                                                                                target.kind))));
                    }
                }
            }
        }
        return findings;
    }

    private static boolean isAssumed(@Nullable JsonNode object) {
        return object != null && ClusterState.isAssumed(object);
    }

    private List<Target> targets(Field field, ObjectRef ref) {
        return ObjectFields.at(objects.getOrDefault(ref, Json.object()), field.path)
                .map(each -> {
                    var port = each.path("port");
                    return new Target(
                            each.path("kind").asString(field.target),
                            each.path("namespace").asString(ref.namespace()),
                            each.isString() ? each.asString() : Json.text(each, "name"),
                            port.isObject()
                                    ? Json.text(port, port.has("name") ? "name" : "number")
                                    : port.asString(""));
                })
                .filter(each -> !each.name.isEmpty())
                .distinct()
                .toList();
    }

    private @Nullable ObjectNode find(Target target) {
        var object = byName.get(List.of(target.kind, target.namespace, target.name));
        return object != null ? object : byName.get(List.of(target.kind, "", target.name));
    }

    private boolean resolves(Target target) {
        var object = find(target);
        return object != null
                && (target.port.isEmpty()
                        || !target.kind.equals("Service")
                        || Json.text(object, "spec", "type").equals("ExternalName")
                        || Json.at(object, "spec", "ports")
                                .valueStream()
                                .anyMatch(each ->
                                        Json.text(each, "name").equals(target.port)
                                                || Json.text(each, "port").equals(target.port)));
    }

    /** A binding's loss is that of its ServiceAccounts. */
    private List<ObjectRef> affected(Field field, ObjectRef ref) {
        var accounts =
                field.verdict == Verdict.FORBIDDEN
                        ? Permissions.accounts(ref, Objects.requireNonNull(objects.get(ref)))
                        : List.<ObjectRef>of();
        return accounts.isEmpty() ? List.of(ref) : accounts;
    }

    private UpgradeFinding finding(
            Field field, ObjectRef affected, ObjectRef referrer, Target target) {
        var subject = affected.equals(referrer) ? "It" : referrer.toString();
        return UpgradeFinding.of(
                field.verdict,
                affected,
                find(target) == null
                        ? "%s names %s/%s, which the new version does not have."
                                .formatted(subject, target.kind, target.name)
                        : "%s names the port %s, which Service/%s does not have."
                                .formatted(subject, target.port, target.name),
                "Keep the name, or change the reference together with it.");
    }
}
