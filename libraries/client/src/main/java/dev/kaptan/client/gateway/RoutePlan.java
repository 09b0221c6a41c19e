package dev.kaptan.client.gateway;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The rules of a route, whatever Gateway it is attached to.
 *
 * @param ignored fields that have no effect, such as {@code rules[0].retry}
 */
public record RoutePlan(HTTPRoute route, List<RulePlan> rules, List<String> ignored) {

    public RoutePlan {
        rules = List.copyOf(rules);
        ignored = List.copyOf(ignored);
    }

    public static RoutePlan of(HTTPRoute route, References references) {
        var namespace = route.getMetadata().getNamespace();
        var rules = new ArrayList<RulePlan>();
        var ignored = new ArrayList<String>();
        for (var rule : route.getSpec().getRules()) {
            var field = "rules[%d]".formatted(rules.size());
            if (rule.getRetry() != null) {
                ignored.add(field + ".retry");
            }
            if (rule.getSessionPersistence() != null) {
                ignored.add(field + ".sessionPersistence");
            }
            rules.add(
                    new RulePlan(
                            rule,
                            RuleCheck.problem(rule),
                            rule.getBackendRefs().stream()
                                    .map(each -> BackendPlan.of(each, namespace, references))
                                    .toList()));
        }
        return new RoutePlan(route, rules, ignored);
    }

    /** What is wrong with rules; the numbers are those of the list. */
    public List<Problem> problems() {
        var problems = new ArrayList<Problem>();
        for (int i = 0; i < rules.size(); i++) {
            var problem = rules.get(i).problem();
            if (problem != null) {
                problems.add(
                        new Problem(
                                problem.reason(), "rules[%d]: %s".formatted(i, problem.message())));
            }
        }
        return problems;
    }

    /** What the route refers to in vain. */
    public Stream<Problem> unresolved() {
        return rules.stream()
                .flatMap(rule -> rule.backends().stream())
                .map(BackendPlan::problem)
                .filter(Objects::nonNull);
    }
}
