package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.StringNode;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates downward API references to Pod fields and resources as upstream does. */
final class DownwardApiValidation {

    static final Set<String> ENV_FIELDS =
            Set.of(
                    "metadata.name",
                    "metadata.namespace",
                    "metadata.uid",
                    "spec.nodeName",
                    "spec.serviceAccountName",
                    "status.hostIP",
                    "status.hostIPs",
                    "status.podIP",
                    "status.podIPs");

    private static final Set<String> VOLUME_FIELDS =
            Set.of(
                    "metadata.annotations",
                    "metadata.labels",
                    "metadata.name",
                    "metadata.namespace",
                    "metadata.uid");

    /** Pod fields that upstream recognizes but reports as unsupported in the downward API. */
    private static final Set<String> OTHER_LABELS =
            Set.of("spec.restartPolicy", "spec.schedulerName", "status.phase");

    private static final Pattern SUBSCRIPTED =
            Pattern.compile("metadata\\.(?:annotations|labels)\\['(.+)'\\]");

    private static final List<String> RESOURCES =
            List.of(
                    "limits.cpu",
                    "limits.ephemeral-storage",
                    "limits.memory",
                    "requests.cpu",
                    "requests.ephemeral-storage",
                    "requests.memory");

    private static final List<String> SIZES =
            List.of(
                    "1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi",
                    "1Ei");

    private DownwardApiValidation() {}

    /**
     * Validates a {@code fieldRef}.
     *
     * @param allowed the allowed field paths; {@code metadata.labels['key']} and {@code
     *     metadata.annotations['key']} are always allowed
     */
    static void validateFieldRef(Field reference, Set<String> allowed) {
        Field path = reference.get("fieldPath");
        path = path.is("spec.host") ? path.with(StringNode.valueOf("spec.nodeName")) : path;
        String name = path.text();
        String version = reference.get("apiVersion").or("v1").text();
        Matcher entry = SUBSCRIPTED.matcher(name);
        if (name.isEmpty()) {
            path.required("");
        } else if (!version.equals("v1")) {
            path.invalid("error converting fieldPath: unsupported pod version: " + version);
        } else if (entry.matches()) {
            boolean ignoresCase = name.startsWith("metadata.annotations");
            reference.check(
                    entry.group(1),
                    key ->
                            NameValidation.qualifiedName(
                                    ignoresCase ? key.toLowerCase(Locale.ROOT) : key));
        } else if (ENV_FIELDS.contains(name)
                || VOLUME_FIELDS.contains(name)
                || OTHER_LABELS.contains(name)) {
            path.requireOneOf(allowed);
        } else {
            path.invalid(
                    "error converting fieldPath: field label "
                            + (name.endsWith("']")
                                    ? "does not support subscript: "
                                    : "not supported: ")
                            + name);
        }
    }

    /**
     * Validates a {@code resourceFieldRef}.
     *
     * @param inVolume whether the reference is in a volume, where the container name is required
     */
    static void validateResourceFieldRef(Field reference, boolean inVolume) {
        Field field = reference.get("resource");
        String resource = field.text();
        boolean pages = resource.matches("(limits|requests)\\.hugepages-.*");
        if (inVolume && reference.get("containerName").isEmpty()) {
            reference.get("containerName").required("");
        } else if (resource.isEmpty()) {
            field.required("");
        } else if (!pages) {
            field.requireOneOf(RESOURCES);
        }
        Field divisor = reference.get("divisor");
        switch (resource.substring(resource.indexOf('.') + 1)) {
            case "cpu" -> {
                if (!isAllowedDivisor(divisor.text(), List.of("1m", "1"))) {
                    divisor.invalid(
                            resource,
                            "only divisor's values 1m and 1 are supported with the cpu resource");
                }
            }
            case "memory" -> validateSizeDivisor(divisor, resource, "memory");
            case "ephemeral-storage" ->
                    validateSizeDivisor(divisor, resource, "local ephemeral storage");
            default -> {
                if (pages) {
                    validateSizeDivisor(divisor, resource, "hugepages");
                }
            }
        }
    }

    private static void validateSizeDivisor(Field divisor, String resource, String name) {
        if (!isAllowedDivisor(divisor.text(), SIZES)) {
            divisor.invalid(
                    resource,
                    "only divisor's values %s are supported with the %s resource"
                            .formatted(String.join(", ", SIZES), name));
        }
    }

    private static boolean isAllowedDivisor(String divisor, List<String> allowed) {
        Quantity stated = Quantity.parse(divisor.isEmpty() ? "0" : divisor);
        return stated.signum() == 0
                || allowed.stream().anyMatch(each -> stated.compareTo(Quantity.parse(each)) == 0);
    }

    /** Validates one file of a downward API volume. */
    static void validateFile(Field file) {
        file.get("path").require();
        PodVolumeValidation.validateTargetPath(file.get("path"));
        Field field = file.get("fieldRef");
        Field resource = file.get("resourceFieldRef");
        if (field.isSet() && resource.isSet()) {
            file.invalid(
                    "resource",
                    "fieldRef and resourceFieldRef can not be specified simultaneously");
        } else if (field.isSet()) {
            validateFieldRef(field, VOLUME_FIELDS);
        } else if (resource.isSet()) {
            validateResourceFieldRef(resource, true);
        } else {
            file.required("one of fieldRef and resourceFieldRef is required");
        }
        PodVolumeValidation.validateMode(file.get("mode"));
    }
}
