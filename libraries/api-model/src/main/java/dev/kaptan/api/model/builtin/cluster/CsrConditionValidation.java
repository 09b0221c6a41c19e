package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Validates the conditions of a CertificateSigningRequest. Approved, Denied and Failed conditions
 * cannot be removed.
 */
final class CsrConditionValidation {

    private static final String APPROVED = "Approved";
    private static final String DENIED = "Denied";
    private static final List<String> FINAL = List.of(APPROVED, DENIED, "Failed");
    private static final List<String> ANY_STATUS = List.of("False", "True", "Unknown");
    private static final String PATH = "status.conditions";

    private CsrConditionValidation() {}

    static List<ObjectNode> of(ObjectNode request) {
        return Json.objectsAt(request, "status", "conditions");
    }

    /** Returns whether the condition's type is Approved or Denied. */
    static boolean isApprovalDecision(ObjectNode condition) {
        String type = type(condition);
        return type.equals(APPROVED) || type.equals(DENIED);
    }

    private static String type(ObjectNode condition) {
        return condition.path("type").asString("");
    }

    /**
     * Validates the conditions of an updated request. If the stored conditions are already invalid,
     * checks only that no Approved, Denied or Failed condition is removed.
     */
    static void validate(ObjectNode request, ObjectNode old, FieldErrors errors) {
        var before = new FieldErrors();
        validate(of(old), before);
        if (before.isEmpty()) {
            validate(of(request), errors);
        }
        for (String type : FINAL) {
            if (count(request, type) < count(old, type)) {
                errors.forbidden(
                        PATH, "updates may not remove a condition of type \"%s\"".formatted(type));
            }
        }
    }

    private static long count(ObjectNode request, String type) {
        return of(request).stream().filter(each -> type(each).equals(type)).count();
    }

    private static void validate(List<ObjectNode> conditions, FieldErrors errors) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < conditions.size(); i++) {
            String path = PATH + "[" + i + "]";
            String type = type(conditions.get(i));
            if (type.isEmpty()) {
                errors.required(path + ".type");
            }
            validateStatus(path + ".status", type, conditions.get(i), errors);
            if ((type.equals(APPROVED) && seen.contains(DENIED))
                    || (type.equals(DENIED) && seen.contains(APPROVED))) {
                errors.invalid(PATH, type, "Approved and Denied conditions are mutually exclusive");
            }
            if (!seen.add(type)) {
                errors.duplicate(path + ".type", type);
            }
        }
    }

    private static void validateStatus(
            String path, String type, ObjectNode condition, FieldErrors errors) {
        String status = condition.path("status").asString("");
        List<String> allowed = FINAL.contains(type) ? List.of("True") : ANY_STATUS;
        if (status.isEmpty()) {
            errors.required(path);
        } else if (!allowed.contains(status)) {
            errors.notSupported(path, status, allowed);
        }
    }
}
