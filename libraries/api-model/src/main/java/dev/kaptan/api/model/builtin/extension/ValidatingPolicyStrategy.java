package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.meta.ConditionValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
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
            List.of("Forbidden", "Invalid", "RequestEntityTooLarge", "Unauthorized");

    @Override
    public List<Cause> validateCreate(ObjectNode policy) {
        var errors = new FieldErrors();
        JsonNode spec = policy.path("spec");
        AdmissionPolicyValidation.validatePolicy(spec, errors);
        List<ObjectNode> validations = Json.objectsAt(spec, "validations");
        List<ObjectNode> annotations = Json.objectsAt(spec, "auditAnnotations");
        if (validations.isEmpty() && annotations.isEmpty()) {
            String detail = "validations or auditAnnotations must contain at least one item";
            errors.required("spec.validations", detail);
            errors.required("spec.auditAnnotations", detail);
        }
        for (int i = 0; i < validations.size(); i++) {
            checkValidation(validations.get(i), "spec.validations[" + i + "].", errors);
        }
        checkAuditAnnotations(annotations, Json.text(policy, "metadata", "name"), errors);
        return errors.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode policy, ObjectNode old) {
        return validateCreate(policy);
    }

    private static void checkValidation(ObjectNode validation, String path, FieldErrors errors) {
        String message = Json.text(validation, "message");
        if (!message.isEmpty() && message.isBlank()) {
            errors.invalid(path + "message", message, "message must be non-empty if specified");
        } else if (message.strip().lines().count() > 1) {
            errors.invalid(path + "message", message, "message must not contain line breaks");
        }
        String reason = Json.text(validation, "reason");
        if (validation.has("reason") && !REASONS.contains(reason)) {
            errors.notSupported(path + "reason", reason, REASONS);
        }
    }

    private static void checkAuditAnnotations(
            List<ObjectNode> annotations, String policy, FieldErrors errors) {
        if (annotations.size() > MAX_ANNOTATIONS) {
            errors.invalidValue(
                    "spec.auditAnnotations",
                    annotations,
                    "must not have more than " + MAX_ANNOTATIONS + " auditAnnotations");
        }
        var seen = new HashSet<String>();
        for (int i = 0; i < annotations.size(); i++) {
            String path = "spec.auditAnnotations[" + i + "].key";
            String key = Json.text(annotations.get(i), "key");
            String whole = policy + "/" + key;
            errors.invalid(path, whole, NameValidation.qualifiedName(whole));
            if (!seen.add(key)) {
                errors.duplicate(path, key);
            }
        }
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        super.prepareForStatusUpdate(object, old);
        KindStrategySupport.restoreMetadata(object, old);
    }

    @Override
    public List<Cause> validateStatusUpdate(ObjectNode policy, ObjectNode old) {
        Field status = Field.of(policy).get("status");
        status.get("typeChecking", "expressionWarnings")
                .items()
                .forEach(warning -> {
                    warning.get("fieldRef").require();
                    warning.get("warning").require();
                });
        ConditionValidation.validate(
                status.get("conditions").value(), "status.conditions", status.errors());
        return status.causes();
    }
}
