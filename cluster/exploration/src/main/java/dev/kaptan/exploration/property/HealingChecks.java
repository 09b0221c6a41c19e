package dev.kaptan.exploration.property;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.exploration.run.Goal;
import dev.kaptan.exploration.run.SupervisedRun;
import dev.kaptan.exploration.run.UserClient;
import dev.kaptan.exploration.state.Difference;
import dev.kaptan.exploration.state.ObjectState;

import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** An object that the operator has created comes back after someone deletes or changes it. */
record HealingChecks(Scenarios scenarios) {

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

    List<Check> checks() {
        var children =
                scenarios
                        .firstRun()
                        .state()
                        .filter(each ->
                                scenarios.isChild(each)
                                        && !History.isRecord(each)
                                        && !each.kind().equals("Namespace"))
                        .objects();
        var checks = new LinkedHashMap<String, Check>();
        for (var child : children) {
            var name =
                    child.kind() + "/" + child.name().replaceFirst(".*[ /]", "").replace("*", "");
            checks.putIfAbsent(
                    "delete:" + name,
                    Check.of(
                            Property.HEALS,
                            "delete:" + name,
                            () ->
                                    check(
                                            child,
                                            "is deleted",
                                            (user, object) -> user.delete(object))));
            ownedField(child)
                    .ifPresent(pointer ->
                            checks.putIfAbsent(
                                    "change:" + name,
                                    Check.of(
                                            Property.HEALS,
                                            "change:" + name,
                                            () ->
                                                    check(
                                                            child,
                                                            "is changed at " + pointer,
                                                            (user, object) ->
                                                                    change(
                                                                            user, object,
                                                                            pointer)))));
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

    /** Sends no resourceVersion, which a controller may have made out of date. */
    private static void change(UserClient user, ObjectNode object, String pointer) {
        var changed = object.deepCopy();
        int slash = pointer.lastIndexOf('/');
        var value = object.at(pointer);
        var other =
                value.isString()
                        ? StringNode.valueOf(value.asString() + "-changed")
                        : Json.number(value.asLong() + 1);
        ((ObjectNode) changed.at(pointer.substring(0, slash)))
                .set(pointer.substring(slash + 1), other);
        user.patch(object, changed.retain("spec", "data"));
    }

    private Outcome check(
            ObjectState child, String action, BiConsumer<UserClient, ObjectNode> damage) {
        var explorer = scenarios.explorer;
        var restored =
                History.like(explorer, scenarios.main)
                        .only(each ->
                                each.object().equals(child.name())
                                        && !(each instanceof Difference.Field field
                                                && field.path().matches("(status|metadata)\\..*")));
        // Until a deletion ends, the old object would pass for the new one.
        Goal goal =
                state ->
                        restored.unmetBy(
                                state.filter(each ->
                                        !each.fields().containsKey("metadata.deletionTimestamp")));
        var damaged =
                scenarios.main.then(
                        "damage",
                        run ->
                                damage.accept(
                                        run.user(),
                                        run.state()
                                                .filter(each -> each.name().equals(child.name()))
                                                .objects()
                                                .getFirst()
                                                .object()),
                        goal);
        var problem = explorer.check(damaged);
        if (problem == null || problem.run().failure() != null) {
            return scenarios.outcome(
                    "The operator fails after %s %s".formatted(child.name(), action), problem);
        }
        boolean unwatched =
                explorer.reference(damaged.then("restart", SupervisedRun::restartOperator, goal))
                                .problem(goal)
                        == null;
        var title =
                "%s %s, and %s"
                        .formatted(
                                child.name(),
                                action,
                                unwatched
                                        ? "only a restart of the operator restores it"
                                        : "not even a restart of the operator restores it");
        var outcome = scenarios.outcome(title, problem);
        return outcome instanceof Outcome.Failed failed
                ? failed.withCause(
                        unwatched
                                ? "children are not watched"
                                : action.equals("is deleted")
                                        ? "children are created only once"
                                        : "children are never restored")
                : outcome;
    }
}
