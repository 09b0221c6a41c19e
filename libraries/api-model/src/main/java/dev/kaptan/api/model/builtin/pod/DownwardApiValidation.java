package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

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
    static void validateFieldRef(
            JsonNode reference, Set<String> allowed, String path, FieldErrors errors) {
        String name =
                reference
                        .path("fieldPath")
                        .asString("")
                        .replaceFirst("^spec\\.host$", "spec.nodeName");
        String version = reference.path("apiVersion").asString("v1");
        Matcher entry = SUBSCRIPTED.matcher(name);
        if (name.isEmpty()) {
            errors.required(path + ".fieldPath");
        } else if (!version.equals("v1")) {
            errors.invalid(
                    path + ".fieldPath",
                    name,
                    "error converting fieldPath: unsupported pod version: " + version);
        } else if (entry.matches()) {
            String key =
                    name.startsWith("metadata.annotations")
                            ? entry.group(1).toLowerCase(Locale.ROOT)
                            : entry.group(1);
            errors.invalid(path, entry.group(1), NameValidation.qualifiedName(key));
        } else if (!allowed.contains(name)) {
            boolean known =
                    ENV_FIELDS.contains(name)
                            || VOLUME_FIELDS.contains(name)
                            || OTHER_LABELS.contains(name);
            if (known) {
                errors.notSupported(path + ".fieldPath", name, allowed);
            } else {
                errors.invalid(
                        path + ".fieldPath",
                        name,
                        "error converting fieldPath: field label not supported: " + name);
            }
        }
    }

    /**
     * Validates a {@code resourceFieldRef}.
     *
     * @param inVolume whether the reference is in a volume, where the container name is required
     */
    static void validateResourceFieldRef(
            JsonNode reference, boolean inVolume, String path, FieldErrors errors) {
        String resource = reference.path("resource").asString("");
        boolean pages = resource.matches("(limits|requests)\\.hugepages-.*");
        if (inVolume && reference.path("containerName").asString("").isEmpty()) {
            errors.required(path + ".containerName");
        } else if (resource.isEmpty()) {
            errors.required(path + ".resource");
        } else if (!pages && !RESOURCES.contains(resource)) {
            errors.notSupported(path + ".resource", resource, RESOURCES);
        }
        String divisor = reference.path("divisor").asString("0");
        switch (resource.substring(resource.indexOf('.') + 1)) {
            case "cpu" -> {
                if (!isAllowedDivisor(divisor, List.of("1m", "1"))) {
                    errors.invalid(
                            path + ".divisor",
                            resource,
                            "only divisor's values 1m and 1 are supported with the cpu resource");
                }
            }
            case "memory" -> validateSizeDivisor(divisor, resource, "memory", path, errors);
            case "ephemeral-storage" ->
                    validateSizeDivisor(divisor, resource, "local ephemeral storage", path, errors);
            default -> {
                if (pages) {
                    validateSizeDivisor(divisor, resource, "hugepages", path, errors);
                }
            }
        }
    }

    private static void validateSizeDivisor(
            String divisor, String resource, String name, String path, FieldErrors errors) {
        if (!isAllowedDivisor(divisor, SIZES)) {
            errors.invalid(
                    path + ".divisor",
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
    static void validateFile(JsonNode file, String path, FieldErrors errors) {
        String target = file.path("path").asString("");
        if (target.isEmpty()) {
            errors.required(path + ".path");
        } else {
            PodVolumeValidation.validateTargetPath(target, path + ".path", errors);
        }
        boolean field = file.path("fieldRef").isObject();
        boolean resource = file.path("resourceFieldRef").isObject();
        if (field && resource) {
            errors.invalid(
                    path,
                    "resource",
                    "fieldRef and resourceFieldRef can not be specified simultaneously");
        } else if (field) {
            validateFieldRef(file.path("fieldRef"), VOLUME_FIELDS, path + ".fieldRef", errors);
        } else if (resource) {
            validateResourceFieldRef(
                    file.path("resourceFieldRef"), true, path + ".resourceFieldRef", errors);
        } else {
            errors.required(path, "one of fieldRef and resourceFieldRef is required");
        }
        PodVolumeValidation.validateMode(file, "mode", path, errors);
    }
}
