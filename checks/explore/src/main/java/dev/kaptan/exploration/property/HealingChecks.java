package dev.kaptan.exploration.property;

import dev.kaptan.exploration.judge.Goal;
import dev.kaptan.exploration.judge.RunResult;
import dev.kaptan.exploration.judge.Step;
import dev.kaptan.observation.state.Difference;
import dev.kaptan.observation.state.ObjectState;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An object that the operator has created comes back after someone deletes or changes it. */
final class HealingChecks {

    private static final String IMAGE = "/spec/template/spec/containers/0/image";

    /**
     * A field of each kind that surely is the operator's. Others, such as the replicas, may be left
     * to users and other controllers on purpose.
     */
    private static final Map<String, String> OWNED_FIELDS =
            Map.of(
                    "Deployment",
                    IMAGE,
                    "StatefulSet",
                    IMAGE,
                    "DaemonSet",
                    IMAGE,
                    "CronJob",
                    "/spec/jobTemplate" + IMAGE,
                    "Service",
                    "/spec/ports/0/targetPort");

    private HealingChecks() {}

    static List<Check> checks(Scenarios scenarios) {
        return checks(
                scenarios.firstRun.state().objects().stream()
                        .filter(each ->
                                scenarios.isChild(each)
                                        && !History.isRecord(each)
                                        && !each.kind().equals("Namespace"))
                        .toList());
    }

    /** Of the children that share a generated name, only the first is checked. */
    static List<Check> checks(List<ObjectState> children) {
        var checks = new LinkedHashMap<String, Check>();
        for (var child : children) {
            var change = ownedField(child).map(pointer -> new Step.Damage(child.name(), pointer));
            for (var damage :
                    Stream.concat(Stream.of(new Step.Damage(child.name(), null)), change.stream())
                            .toList()) {
                var name =
                        (damage.pointer() == null ? "delete:" : "change:")
                                + child.name().replace(' ', '/').replace("*", "");
                checks.putIfAbsent(
                        name,
                        new Check(Property.HEALS, name, scenarios -> check(scenarios, damage)));
            }
        }
        return List.copyOf(checks.values());
    }

    private static Optional<String> ownedField(ObjectState child) {
        var pointer =
                child.kind().equals("ConfigMap")
                        ? child.object().path("data").propertyNames().stream()
                                .findFirst()
                                .map(key -> "/data/" + key)
                        : Optional.ofNullable(OWNED_FIELDS.get(child.kind()));
        return pointer.filter(each -> child.object().at(each).isValueNode());
    }

    private static Outcome check(Scenarios scenarios, Step.Damage damage) {
        var restored =
                History.like(scenarios.judge, scenarios.main)
                        .only(each ->
                                each.object().equals(damage.object())
                                        && !(each instanceof Difference.Field field
                                                && field.path().matches("(status|metadata)\\..*")));
        // Until a deletion ends, the old object would pass for the new one.
        Goal goal = state -> restored.unmetBy(state.filter(each -> !Scenarios.isTerminating(each)));
        var problem = scenarios.judge.check(scenarios.main.then("damage", damage), goal);
        var what =
                damage.object()
                        + (damage.pointer() == null
                                ? " is deleted"
                                : " is changed at " + damage.pointer());
        if (problem == null || problem.run().failure() != null) {
            return scenarios.outcome("The operator fails after " + what, problem);
        }
        var cause =
                problem.run().ending() == RunResult.Ending.REPAIRED_BY_RESTART
                        ? "children are not watched"
                        : damage.pointer() == null
                                ? "children are created only once"
                                : "children are never restored";
        return scenarios.outcome(what + ", and the operator does not restore it", problem, cause);
    }
}
