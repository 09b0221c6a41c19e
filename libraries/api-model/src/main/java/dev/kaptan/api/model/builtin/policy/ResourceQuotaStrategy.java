package dev.kaptan.api.model.builtin.policy;

import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ResourceNames;

import org.jspecify.annotations.Nullable;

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
    public void validateCreate(Field quota) {
        Field spec = quota.get("spec");
        Field hard = spec.get("hard");
        ResourceNames.validateList(hard, ResourceNames::quotaResource);
        Field scopes = spec.get("scopes");
        scopes.invalidIf(!SCOPES.containsAll(scopes.texts()), "unsupported scope");
        validateScopes(scopes, scopes.texts(), hard);
        Field expressions = spec.get("scopeSelector", "matchExpressions");
        expressions
                .items()
                .forEach(expression -> validateExpression(expression.reportedAt(expressions)));
        validateScopes(
                expressions,
                expressions.items().stream()
                        .map(expression -> expression.get("scopeName").text())
                        .toList(),
                hard);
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
    public void validateUpdate(Field quota, Field old) {
        Field scopes = quota.get("spec", "scopes");
        validateCreate(quota);
        scopes.invalidIf(
                !Set.copyOf(scopes.texts()).equals(Set.copyOf(old.get("spec", "scopes").texts())),
                "field is immutable");
    }

    /**
     * Names that the spec limits are not checked again, so that a quota that predates a rule keeps
     * its status.
     */
    @Override
    public void validateStatusUpdate(Field quota, Field old) {
        Field status = quota.get("status");
        Field limited = quota.get("spec", "hard");
        Stream.of("hard", "used")
                .forEach(list ->
                        ResourceNames.validateList(
                                status.get(list),
                                name ->
                                        limited.has(name)
                                                ? List.of()
                                                : ResourceNames.quotaResource(name)));
    }

    @Override
    public List<String> warnings(ObjectNode quota, @Nullable ObjectNode old) {
        Field hard = Field.of(quota).get("spec", "hard");
        return old != null
                ? List.of()
                : Stream.of("cpu", "memory", "storage", "ephemeral-storage")
                        .flatMap(resource -> requestAboveLimit(hard, resource))
                        .toList();
    }

    private static Stream<String> requestAboveLimit(Field hard, String resource) {
        boolean isShort = !hard.has("requests." + resource) && resource.matches("cpu|memory");
        String name = isShort ? resource : "requests." + resource;
        Field request = hard.key(name);
        Field limit = hard.key("limits." + resource);
        return request.isSet()
                        && limit.isSet()
                        && request.quantity().compareTo(limit.quantity()) > 0
                ? Stream.of(
                        "ResourceQuota %s (%s) should be less than limits.%s (%s)"
                                .formatted(name, request.text(), resource, limit.text()))
                : Stream.empty();
    }
}
