package dev.kaptan.api.model.builtin.policy;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for ResourceQuotas, based on upstream's registry/core/resourcequota. */
public final class ResourceQuotaStrategy extends StatusStrategy {

    private static final List<String> SCOPES =
            List.of(
                    "BestEffort",
                    "CrossNamespacePodAffinity",
                    "NotBestEffort",
                    "NotTerminating",
                    "PriorityClass",
                    "Terminating",
                    "VolumeAttributesClass");

    /** The quota scopes whose {@code scopeSelector} expressions may have values. */
    private static final List<String> SCOPES_WITH_VALUES =
            List.of("PriorityClass", "VolumeAttributesClass");

    @Override
    public List<Cause> validateCreate(ObjectNode quota) {
        var errors = new FieldErrors();
        for (var hard : Json.at(quota, "spec", "hard").properties()) {
            String path = "spec.hard[" + hard.getKey() + "]";
            errors.invalid(path, hard.getKey(), NameValidation.qualifiedName(hard.getKey()));
            if (Quantity.parse(hard.getValue().asString()).signum() < 0) {
                errors.invalid(
                        path, hard.getValue().asString(), "must be greater than or equal to 0");
            }
        }
        for (JsonNode scope : Json.at(quota, "spec", "scopes")) {
            if (!SCOPES.contains(scope.asString(""))) {
                errors.invalidValue(
                        "spec.scopes", Json.at(quota, "spec", "scopes"), "unsupported scope");
            }
        }
        for (ObjectNode expression :
                Json.objectsAt(quota, "spec", "scopeSelector", "matchExpressions")) {
            validateScopeExpression(expression, errors);
        }
        return errors.causes();
    }

    /** Validates one {@code scopeSelector} expression. As upstream, error paths omit its index. */
    private static void validateScopeExpression(ObjectNode expression, FieldErrors errors) {
        String path = "spec.scopeSelector.matchExpressions";
        String scope = expression.path("scopeName").asString("");
        String operator = expression.path("operator").asString("");
        JsonNode values = expression.path("values");
        if (SCOPES.contains(scope)
                && !SCOPES_WITH_VALUES.contains(scope)
                && !operator.equals("Exists")) {
            errors.invalid(
                    path + ".operator",
                    operator,
                    "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating,"
                            + " ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort,"
                            + " ResourceQuotaScopeNotBestEffort or"
                            + " ResourceQuotaScopeCrossNamespacePodAffinity");
        }
        if (operator.endsWith("In") && values.isEmpty()) {
            errors.required(
                    path + ".values",
                    "must be at least one value when `operator` is 'In' or 'NotIn' for scope"
                            + " selector");
        } else if (operator.endsWith("Exist") || operator.equals("Exists")) {
            if (!values.isEmpty()) {
                errors.invalidValue(
                        path + ".values",
                        values,
                        "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope"
                                + " selector");
            }
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode quota, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(validateCreate(quota));
        JsonNode scopes = Json.at(quota, "spec", "scopes");
        if (!SemanticEquality.isEqual(scopes, Json.at(old, "spec", "scopes"))) {
            errors.immutable("spec.scopes", scopes.isMissingNode() ? "null" : scopes);
        }
        return errors.causes();
    }
}
