package dev.kaptan.cli.audit;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * One successful write to an object.
 *
 * @param client the user agent, for example {@code kubectl/v1.35.0}
 * @param summary the verb and, if the audit log has the patch body, the patched fields
 */
record AuditedWrite(String time, String user, String client, String summary) {

    private static final Set<String> WRITES =
            Set.of("create", "update", "patch", "delete", "deletecollection");
    private static final Set<String> IDENTITY =
            Set.of("apiVersion", "kind", "metadata.name", "metadata.namespace", "metadata.uid");
    private static final int MAX_FIELDS = 5;
    private static final int MAX_VALUE_LENGTH = 60;

    /**
     * Returns the write that an audit event records, or null if it did not change the target.
     *
     * @param includeStatus whether to include status updates by controllers
     */
    static @Nullable AuditedWrite of(
            ObjectNode event, AuditObjectRef target, boolean includeStatus) {
        JsonNode about = event.path("objectRef");
        String subresource = Json.text(about, "subresource");
        int code = event.path("responseStatus").path("code").asInt(0);
        if (!Json.text(event, "stage").equals("ResponseComplete")
                || !WRITES.contains(Json.text(event, "verb"))
                || code < 200
                || code >= 300
                || subresource.equals("status") && !includeStatus
                || Json.text(event, "requestURI").matches(".*[?&]dryRun=.*")
                || !target.matches(about)) {
            return null;
        }
        String user = Json.text(event, "user", "username");
        String impersonated = Json.text(event, "impersonatedUser", "username");
        return new AuditedWrite(
                Json.text(event, "requestReceivedTimestamp").replaceFirst("\\.\\d+Z$", "Z"),
                impersonated.isEmpty() ? user : user + " as " + impersonated,
                Json.text(event, "userAgent").split(" ", 2)[0],
                Json.text(event, "verb")
                        + (subresource.isEmpty() ? "" : " " + subresource)
                        + fields(event));
    }

    private static String fields(ObjectNode event) {
        var set = new ArrayList<String>();
        if (Json.text(event, "verb").equals("patch")) {
            JsonNode patch = event.path("requestObject");
            if (patch.isArray()) {
                patch.forEach(operation -> collect(operation, set));
            } else {
                collect(patch, "", set);
            }
        }
        return set.isEmpty() ? "" : ": " + String.join(", ", set);
    }

    /**
     * Adds the field that a JSON Patch (RFC 6902) operation changes to {@code set}, as a dotted
     * path.
     */
    private static void collect(JsonNode operation, List<String> set) {
        String path = Json.text(operation, "path").replaceFirst("^/", "").replace('/', '.');
        path = path.replace("~1", "/").replace("~0", "~");
        switch (Json.text(operation, "op")) {
            case "add", "replace" -> collect(operation.path("value"), path, set);
            case "remove" -> collect(NullNode.getInstance(), path, set);
            default -> {} // test changes nothing; copy and move are rare
        }
    }

    /**
     * Adds the leaf fields of a patch to {@code set}, skipping identity fields, kubectl annotations
     * and {@code $setElementOrder} directives.
     */
    private static void collect(JsonNode patch, String path, List<String> set) {
        if (path.startsWith("metadata.annotations.kubectl.kubernetes.io/")
                || IDENTITY.contains(path)
                || path.contains("$setElementOrder/")
                || set.size() >= MAX_FIELDS) {
            return;
        }
        if (patch instanceof ObjectNode object && !object.isEmpty()) {
            for (var field : object.properties()) {
                String name = path.isEmpty() ? field.getKey() : path + "." + field.getKey();
                collect(field.getValue(), name, set);
            }
        } else if (!path.isEmpty()) {
            String value = patch.toString();
            set.add(
                    path
                            + "="
                            + (value.length() > MAX_VALUE_LENGTH
                                    ? value.substring(0, MAX_VALUE_LENGTH) + "…"
                                    : value));
        }
    }
}
