package dev.kaptan.routing.gateway;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A route and the validation results of its rules, independent of any Gateway.
 *
 * @param ignored fields that have no effect, such as {@code rules[0].retry}
 */
public record ResolvedRoute(
        GatewayRoute route, List<ResolvedRouteRule> rules, List<String> ignored) {

    public ResolvedRoute {
        rules = List.copyOf(rules);
        ignored = List.copyOf(ignored);
    }

    public static ResolvedRoute of(GatewayRoute route, GatewayReferenceResolver references) {

        var rules = new ArrayList<ResolvedRouteRule>();
        var ignored = new ArrayList<String>();
        for (var rule : route.rules()) {
            var field = "rules[%d]".formatted(rules.size());
            if (rule.getRetry() != null) {
                ignored.add(field + ".retry");
            }
            if (rule.getSessionPersistence() != null) {
                ignored.add(field + ".sessionPersistence");
            }
            rules.add(
                    new ResolvedRouteRule(
                            rule,
                            RouteRuleValidator.problem(rule),
                            rule.getBackendRefs().stream()
                                    .map(each -> ResolvedBackend.of(each, route, references))
                                    .toList(),
                            rule.getFilters().stream()
                                    .flatMap(each -> Stream.ofNullable(each.getRequestMirror()))
                                    .map(each -> ResolvedRequestMirror.of(each, route, references))
                                    .toList()));
        }
        return new ResolvedRoute(route, rules, ignored);
    }

    /** Returns the problems of the rules, each prefixed with the rule's index. */
    public List<GatewayProblem> problems() {
        var problems = new ArrayList<GatewayProblem>();
        for (int i = 0; i < rules.size(); i++) {
            var problem = rules.get(i).problem();
            if (problem != null) {
                problems.add(
                        new GatewayProblem(
                                problem.reason(), "rules[%d]: %s".formatted(i, problem.message())));
            }
        }
        return problems;
    }

    /** Returns the problems of backend references that cannot be resolved. */
    public Stream<GatewayProblem> unresolved() {
        return rules.stream()
                .flatMap(ResolvedRouteRule::allBackends)
                .map(ResolvedBackend::problem)
                .filter(Objects::nonNull);
    }
}
