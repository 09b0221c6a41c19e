package dev.kaptan.api.model.builtin.policy;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ResourceNames;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The strategy for ResourceQuotas, based on upstream's registry/core/resourcequota. */
public final class ResourceQuotaStrategy extends StatusStrategy {
    private static final String ATTRIBUTES_CLASS = "VolumeAttributesClass";
    private static final Set<String> SCOPES =
            Set.of(
                    "BestEffort",
                    "CrossNamespacePodAffinity",
                    "NotBestEffort",
                    "NotTerminating",
                    "PriorityClass",
                    "Terminating",
                    ATTRIBUTES_CLASS);

    @Override
    public List<Cause> validateCreate(ObjectNode quota) {
        Field spec = Field.of(quota).get("spec");
        Field hard = spec.get("hard");
        ResourceNames.validateList(hard, ResourceNames::quotaResource);
        Field scopes = spec.get("scopes");
        scopes.invalidIf(!SCOPES.containsAll(Json.strings(scopes.value())), "unsupported scope");
        validateScopes(scopes, Json.strings(scopes.value()), hard);
        Field expressions = spec.get("scopeSelector", "matchExpressions");
        expressions
                .items()
                .forEach(expression ->
                        validateExpression(expression.reportedAt(expressions.path())));
        validateScopes(
                expressions,
                expressions.items().stream()
                        .map(expression -> expression.get("scopeName").text())
                        .toList(),
                hard);
        return spec.causes();
    }

    private static void validateScopes(Field field, List<String> scopes, Field hard) {
        boolean restrictsOthers =
                scopes.stream()
                        .distinct()
                        .filter(SCOPES::contains)
                        .anyMatch(scope ->
                                hard.keys().stream()
                                        .anyMatch(name ->
                                                ResourceNames.isStandardQuota(name)
                                                        && !appliesTo(scope, name)));
        field.invalidIf(restrictsOthers, "unsupported scope applied to resource");
        field.invalidIf(
                Stream.of("BestEffort", "Terminating")
                        .anyMatch(
                                scope -> scopes.contains(scope) && scopes.contains("Not" + scope)),
                "conflicting scopes");
    }

    private static boolean appliesTo(String scope, String resource) {
        return switch (scope) {
            case ATTRIBUTES_CLASS ->
                    resource.equals("persistentvolumeclaims")
                            || resource.equals("requests.storage");
            case "BestEffort" -> resource.equals("pods");
            default -> resource.matches("pods|((requests|limits)\\.)?(cpu|memory)");
        };
    }

    private static void validateExpression(Field expression) {
        Field scope = expression.get("scopeName");
        Field operator = expression.get("operator");
        Field values = expression.get("values");
        scope.invalidIf(!SCOPES.contains(scope.text()), "unsupported scope");
        operator.invalidIf(
                SCOPES.contains(scope.text())
                        && !scope.is("PriorityClass")
                        && !scope.is(ATTRIBUTES_CLASS)
                        && !operator.is("Exists"),
                "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating,"
                        + " ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort,"
                        + " ResourceQuotaScopeNotBestEffort or"
                        + " ResourceQuotaScopeCrossNamespacePodAffinity");
        switch (operator.text()) {
            case "In", "NotIn" -> {
                if (values.isEmpty()) {
                    values.required(
                            "must be at least one value when `operator` is 'In' or 'NotIn' for"
                                    + " scope selector");
                }
            }
            case "Exists", "DoesNotExist" ->
                    values.invalidIf(
                            !values.isEmpty(),
                            "must be no value when `operator` is 'Exist' or 'DoesNotExist' for"
                                    + " scope selector");
            default -> operator.invalid("not a valid selector operator");
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode quota, ObjectNode old) {
        Field scopes = Field.of(quota).get("spec", "scopes");
        scopes.errors().addAll(validateCreate(quota));
        scopes.invalidIf(
                !Set.copyOf(Json.strings(scopes.value()))
                        .equals(Set.copyOf(Json.strings(Json.at(old, "spec", "scopes")))),
                "field is immutable");
        return scopes.causes();
    }

    /**
     * Names that the spec limits are not checked again, so that a quota that predates a rule keeps
     * its status.
     */
    @Override
    public List<Cause> validateStatusUpdate(ObjectNode quota, ObjectNode old) {
        Field status = Field.of(quota).get("status");
        JsonNode limited = Json.at(quota, "spec", "hard");
        Stream.of("hard", "used")
                .forEach(list ->
                        ResourceNames.validateList(
                                status.get(list),
                                name ->
                                        limited.has(name)
                                                ? List.of()
                                                : ResourceNames.quotaResource(name)));
        return status.causes();
    }
}
