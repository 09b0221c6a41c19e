package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What upstream asks of the fields and resources of a Pod that its containers are told of. */
final class DownwardApiValidation {

    static final Set<String> FIELDS_OF_VARIABLES =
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

    private static final Set<String> FIELDS_OF_FILES =
            Set.of(
                    "metadata.annotations",
                    "metadata.labels",
                    "metadata.name",
                    "metadata.namespace",
                    "metadata.uid");

    /** Fields that upstream has a label for, though not every place offers them. */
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
     * @param allowed fields that the place offers; entries of labels and annotations always are
     */
    static void field(JsonNode reference, Set<String> allowed, String path, FieldErrors errors) {
        String name = reference.path("fieldPath").asString("");
        Matcher entry = SUBSCRIPTED.matcher(name);
        if (name.isEmpty()) {
            errors.required(path + ".fieldPath");
        } else if (entry.matches()) {
            errors.invalid(path, entry.group(1), NameValidation.qualifiedName(entry.group(1)));
        } else if (!allowed.contains(name)) {
            boolean known =
                    FIELDS_OF_VARIABLES.contains(name)
                            || FIELDS_OF_FILES.contains(name)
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
     * @param ofFile whether no container is meant without its name
     */
    static void resource(JsonNode reference, boolean ofFile, String path, FieldErrors errors) {
        String resource = reference.path("resource").asString("");
        boolean pages = resource.matches("(limits|requests)\\.hugepages-.*");
        if (ofFile && reference.path("containerName").asString("").isEmpty()) {
            errors.required(path + ".containerName");
        } else if (resource.isEmpty()) {
            errors.required(path + ".resource");
        } else if (!pages && !RESOURCES.contains(resource)) {
            errors.notSupported(path + ".resource", resource, RESOURCES);
        }
        String divisor = reference.path("divisor").asString("0");
        switch (resource.substring(resource.indexOf('.') + 1)) {
            case "cpu" -> {
                if (!divides(divisor, List.of("1m", "1"))) {
                    errors.invalid(
                            path + ".divisor",
                            resource,
                            "only divisor's values 1m and 1 are supported with the cpu resource");
                }
            }
            case "memory" -> size(divisor, resource, "memory", path, errors);
            case "ephemeral-storage" ->
                    size(divisor, resource, "local ephemeral storage", path, errors);
            default -> {
                if (pages) {
                    size(divisor, resource, "hugepages", path, errors);
                }
            }
        }
    }

    private static void size(
            String divisor, String resource, String name, String path, FieldErrors errors) {
        if (!divides(divisor, SIZES)) {
            errors.invalid(
                    path + ".divisor",
                    resource,
                    "only divisor's values %s are supported with the %s resource"
                            .formatted(String.join(", ", SIZES), name));
        }
    }

    private static boolean divides(String divisor, List<String> allowed) {
        Quantity stated = Quantity.parse(divisor.isEmpty() ? "0" : divisor);
        return stated.signum() == 0
                || allowed.stream().anyMatch(each -> stated.compareTo(Quantity.parse(each)) == 0);
    }

    /** A file of a volume. */
    static void file(JsonNode file, String path, FieldErrors errors) {
        String target = file.path("path").asString("");
        if (target.isEmpty()) {
            errors.required(path + ".path");
        } else {
            PodVolumeValidation.target(target, path + ".path", errors);
        }
        boolean field = file.path("fieldRef").isObject();
        boolean resource = file.path("resourceFieldRef").isObject();
        if (field && resource) {
            errors.invalid(
                    path,
                    "resource",
                    "fieldRef and resourceFieldRef can not be specified simultaneously");
        } else if (field) {
            field(file.path("fieldRef"), FIELDS_OF_FILES, path + ".fieldRef", errors);
        } else if (resource) {
            resource(file.path("resourceFieldRef"), true, path + ".resourceFieldRef", errors);
        } else {
            errors.required(path, "one of fieldRef and resourceFieldRef is required");
        }
        PodVolumeValidation.mode(file, "mode", path, errors);
    }
}
