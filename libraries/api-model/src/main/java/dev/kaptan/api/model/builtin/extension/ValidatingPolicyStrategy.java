package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.meta.ConditionValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;

/**
 * The strategy for ValidatingAdmissionPolicies. CEL expressions are validated elsewhere, when they
 * are compiled.
 */
public final class ValidatingPolicyStrategy extends SpecStatusStrategy {

    private static final int MAX_ANNOTATIONS = 20;
    private static final List<String> REASONS =
            List.of("Forbidden", "Invalid", "RequestEntityTooLarge");

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public void validateCreate(Field policy) {
        StaticConfigurationNames.validate(policy);
        Field spec = policy.get("spec");
        AdmissionPolicyValidation.validatePolicy(spec);
        Field validations = spec.get("validations");
        Field annotations = spec.get("auditAnnotations");
        if (validations.isEmpty() && annotations.isEmpty()) {
            String detail = "validations or auditAnnotations must contain at least one item";
            validations.required(detail);
            annotations.required(detail);
        }
        validations.items().forEach(ValidatingPolicyStrategy::checkValidation);
        checkAuditAnnotations(annotations, policy.get("metadata", "name").text());
    }

    private static void checkValidation(Field validation) {
        Field message = validation.get("message");
        message.invalidIf(
                !message.isEmpty() && message.text().isBlank(),
                "message must be non-empty if specified");
        message.invalidIf(
                message.text().strip().lines().count() > 1, "message must not contain line breaks");
        if (validation.has("reason")) {
            validation.get("reason").requireOneOf(REASONS);
        }
    }

    private static void checkAuditAnnotations(Field annotations, String policy) {
        if (annotations.size() > MAX_ANNOTATIONS) {
            annotations.invalidValue(
                    annotations.value().valueStream().toList(),
                    "must not have more than " + MAX_ANNOTATIONS + " auditAnnotations");
        }
        var seen = new HashSet<String>();
        for (Field annotation : annotations.items()) {
            Field key = annotation.get("key");
            if (policy.isEmpty()) {
                key.invalid("requires metadata.name be non-empty");
            } else {
                key.check(policy + "/" + key.text(), NameValidation::qualifiedName);
            }
            key.requireNew(seen);
        }
    }

    @Override
    protected boolean statusUpdateKeepsMetadata() {
        return true;
    }

    @Override
    public void validateStatusUpdate(Field policy, Field old) {
        Field status = policy.get("status");
        status.get("typeChecking", "expressionWarnings")
                .items()
                .forEach(warning -> {
                    checkFieldRef(warning.get("fieldRef"));
                    warning.get("warning").require();
                });
        ConditionValidation.validate(status.get("conditions"));
    }

    /** Checks how the JSONPath begins, since Go's parser accepts almost anything after that. */
    private static void checkFieldRef(Field reference) {
        String path = reference.text().strip();
        reference.requiredIf(path.isEmpty(), "");
        int first = path.isEmpty() ? '.' : path.codePointAt(0);
        if (!Character.isLetterOrDigit(first) && "_.[\"'$@+-}".indexOf(first) < 0) {
            reference.invalid(
                    path,
                    "invalid JSONPath: unrecognized character in action: U+%04X '%c'"
                            .formatted(first, first));
        }
    }

    @Override
    public List<String> warnings(ObjectNode policy, @Nullable ObjectNode old) {
        return StaticConfigurationNames.warnings(policy);
    }
}
