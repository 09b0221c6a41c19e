package dev.kaptan.exploration.property;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.exploration.run.Goal;
import dev.kaptan.exploration.run.SupervisedRun;
import dev.kaptan.exploration.run.UserClient;
import dev.kaptan.observation.state.Difference;
import dev.kaptan.observation.state.ObjectState;

import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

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

    /**
     * What a user does to a child.
     *
     * @param verb starts the name of the check
     * @param description follows the child's name in a title
     * @param cause that of a failure which even a restart does not repair
     */
    private record Damage(
            String verb,
            String description,
            String cause,
            BiConsumer<UserClient, ObjectNode> action) {}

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
        return checks(children);
    }

    /** Of the children that share a generated name, only the first is checked. */
    List<Check> checks(List<ObjectState> children) {
        var checks = new LinkedHashMap<String, Check>();
        for (var child : children) {
            for (var damage : damages(child)) {
                var name = damage.verb() + ":" + child.name().replace(' ', '/').replace("*", "");
                checks.putIfAbsent(
                        name, Check.of(Property.HEALS, name, () -> check(child, damage)));
            }
        }
        return List.copyOf(checks.values());
    }

    private static List<Damage> damages(ObjectState child) {
        var deletion =
                new Damage(
                        "delete",
                        "is deleted",
                        "children are created only once",
                        UserClient::delete);
        var change =
                ownedField(child)
                        .map(pointer ->
                                new Damage(
                                        "change",
                                        "is changed at " + pointer,
                                        "children are never restored",
                                        (user, object) -> change(user, object, pointer)));
        return Stream.concat(Stream.of(deletion), change.stream()).toList();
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

    private Outcome check(ObjectState child, Damage damage) {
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
                                damage.action()
                                        .accept(
                                                run.user(),
                                                run.state()
                                                        .filter(each ->
                                                                each.name().equals(child.name()))
                                                        .objects()
                                                        .getFirst()
                                                        .object()),
                        goal);
        var problem = explorer.check(damaged);
        if (problem == null || problem.run().failure() != null) {
            return scenarios.outcome(
                    "The operator fails after %s %s".formatted(child.name(), damage.description()),
                    problem);
        }
        boolean unwatched =
                explorer.reference(damaged.then("restart", SupervisedRun::restartOperator, goal))
                                .problem(goal)
                        == null;
        var title =
                "%s %s, and %s"
                        .formatted(
                                child.name(),
                                damage.description(),
                                unwatched
                                        ? "only a restart of the operator restores it"
                                        : "not even a restart of the operator restores it");
        var outcome = scenarios.outcome(title, problem);
        return outcome instanceof Outcome.Failed failed
                ? failed.withCause(unwatched ? "children are not watched" : damage.cause())
                : outcome;
    }
}
