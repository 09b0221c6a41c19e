package dev.kaptan.api.model.builtin.flow;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Validates the subjects of a FlowSchema as upstream does. */
final class FlowSchemaSubjectValidation {

    /** The subject kinds. Each has a field of the same name that identifies the subject. */
    private static final List<String> KINDS = List.of("ServiceAccount", "User", "Group");

    private FlowSchemaSubjectValidation() {}

    static void validate(JsonNode subject, String path, FieldErrors errors) {
        String kind = subject.path("kind").asString("");
        if (!KINDS.contains(kind)) {
            return; // schema validation reports this
        }
        for (String each : KINDS) {
            String field = Character.toLowerCase(each.charAt(0)) + each.substring(1);
            if (each.equals(kind) && !subject.has(field)) {
                errors.required(
                        path + "." + field,
                        "%s is required when subject kind is '%s'".formatted(field, each));
            } else if (!each.equals(kind) && subject.has(field)) {
                errors.forbidden(
                        path + "." + field,
                        "%s is forbidden when subject kind is not '%s'".formatted(field, each));
            }
        }
        if (subject.has("serviceAccount") && kind.equals("ServiceAccount")) {
            validateServiceAccount(
                    subject.path("serviceAccount"), path + ".serviceAccount", errors);
        }
    }

    private static void validateServiceAccount(JsonNode account, String path, FieldErrors errors) {
        String name = account.path("name").asString("");
        if (!name.isEmpty() && !name.equals("*")) {
            errors.invalid(path + ".name", name, NameValidation.dnsSubdomain(name));
        }
        String namespace = account.path("namespace").asString("");
        if (namespace.isEmpty()) {
            errors.required(path + ".namespace", "must specify namespace for service account");
        } else {
            errors.invalid(path + ".namespace", namespace, NameValidation.dnsLabel(namespace));
        }
    }
}
