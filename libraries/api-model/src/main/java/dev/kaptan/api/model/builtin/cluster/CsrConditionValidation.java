package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.validation.Field;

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
    static void validate(Field request, Field old) {
        Field conditions = request.get("status", "conditions");
        Field before = old.get("status", "conditions").detached();
        validate(before);
        if (!before.hasErrors()) {
            validate(conditions);
        }
        for (String type : FINAL) {
            conditions.forbiddenIf(
                    count(conditions, type) < count(before, type),
                    "updates may not remove a condition of type \"%s\"".formatted(type));
        }
    }

    static long count(Field conditions, String type) {
        return conditions.items().stream().filter(each -> each.get("type").is(type)).count();
    }

    private static void validate(Field conditions) {
        Set<String> seen = new HashSet<>();
        for (Field condition : conditions.items()) {
            Field type = condition.get("type");
            type.require();
            Field status = condition.get("status");
            status.require();
            if (!status.isEmpty()) {
                status.requireOneOf(FINAL.contains(type.text()) ? List.of("True") : ANY_STATUS);
            }
            type.reportedAt(conditions)
                    .invalidIf(
                            (type.is(APPROVED) && seen.contains(DENIED))
                                    || (type.is(DENIED) && seen.contains(APPROVED)),
                            "Approved and Denied conditions are mutually exclusive");
            type.requireNew(seen);
        }
    }
}
