package dev.kaptan.api.model.builtin.flow;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;

/** Validates the subjects of a FlowSchema as upstream does. */
final class FlowSchemaSubjectValidation {

    /** The subject kinds. Each has a field of the same name that identifies the subject. */
    private static final List<String> KINDS = List.of("ServiceAccount", "User", "Group");

    private FlowSchemaSubjectValidation() {}

    static void validate(Field subject) {
        Field kind = subject.get("kind");
        if (!KINDS.contains(kind.text())) {
            return; // schema validation reports this
        }
        for (String each : KINDS) {
            String name = Character.toLowerCase(each.charAt(0)) + each.substring(1);
            Field field = subject.get(name);
            if (kind.is(each)) {
                field.requiredIf(
                        !field.isSet(),
                        "%s is required when subject kind is '%s'".formatted(name, each));
            } else {
                field.forbidIfSet(
                        "%s is forbidden when subject kind is not '%s'".formatted(name, each));
            }
        }
        Field account = subject.get("serviceAccount");
        if (account.isSet() && kind.is("ServiceAccount")) {
            if (!account.get("name").is("*")) {
                account.get("name").checkIfNotEmpty(NameValidation::dnsSubdomain);
            }
            account.get("namespace")
                    .checkRequired(
                            NameValidation::dnsLabel, "must specify namespace for service account");
        }
    }
}
