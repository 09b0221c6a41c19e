package dev.kaptan.exploration.property;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.exploration.manifest.Manifest;
import dev.kaptan.exploration.manifest.OperatorInstaller;
import dev.kaptan.exploration.run.Goal;
import dev.kaptan.exploration.run.RunFailure;
import dev.kaptan.exploration.run.Scenario;
import dev.kaptan.observation.state.Difference;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;

/** The checks of what the user does to the samples without any fault: edits and deletions. */
record LifecycleChecks(Scenarios scenarios) {

    /** The check in which the operator loses its RoleBindings, as they are in that namespace. */
    static final String NAMESPACE_CHECK = Property.CLEANS_UP.id() + ":namespace";

    List<Check> cleansUp() {
        return List.of(
                Check.of(
                        Property.CLEANS_UP,
                        "resource",
                        () ->
                                check(
                                        "Objects remain after the samples are deleted",
                                        scenarios.delete)),
                new Check(NAMESPACE_CHECK, this::deleteNamespaces));
    }

    private Outcome check(String title, Scenario scenario) {
        return scenarios.outcome(title, scenarios.explorer.check(scenario));
    }

    private Outcome deleteNamespaces() {
        var samples = scenarios.manifests.samples();
        var names = samples.stream().map(Manifest::namespace).distinct().toList();
        if (names.stream().anyMatch(each -> each.isEmpty() || OperatorInstaller.isBuiltIn(each))) {
            return new Outcome.Skipped("not all samples are in a namespace that can be deleted");
        }
        var left = scenarios.leftovers(scenarios.explorer.reference(scenarios.delete).state());
        var known = left.stream().map(Difference::location).toList();
        Goal gone = scenarios::leftovers;
        var problem =
                scenarios.explorer.check(
                        scenarios.main.then(
                                "delete",
                                run -> names.forEach(name -> run.user().delete(namespace(name))),
                                gone.only(each -> !known.contains(each.location()))));
        var failure = problem == null ? null : problem.run().failure();
        if (failure != null && failure.reason() == RunFailure.Reason.EXITS) {
            return new Outcome.Skipped("the operator needs this namespace itself");
        }
        if (problem != null && left.stream().anyMatch(each -> scenarios.isSample(each.object()))) {
            return new Outcome.Skipped("the samples cannot be deleted on their own either");
        }
        return scenarios.outcome(
                "Objects remain after the namespace of the samples is deleted", problem);
    }

    private static JsonNode namespace(String name) {
        var namespace = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
        namespace.putObject("metadata").put("name", name);
        return namespace;
    }

    List<Check> levelTriggered() {
        var checks = new ArrayList<Check>();
        for (var each : scenarios.edits()) {
            checks.add(
                    Check.of(
                            Property.LEVEL_TRIGGERED,
                            "edit:" + each.edit().id(),
                            () -> edit(each)));
            checks.add(
                    Check.of(
                            Property.LEVEL_TRIGGERED,
                            "revert:" + each.edit().id(),
                            () -> revert(each)));
        }
        checks.add(Check.of(Property.LEVEL_TRIGGERED, "recreate", this::recreate));
        return checks;
    }

    private Outcome edit(Scenarios.EditScenarios each) {
        var failed = scenarios.explorer.check(each.created());
        if (failed != null) {
            return scenarios.outcome(
                    "The operator fails on a sample that is created after " + each.edit(), failed);
        }
        var reason = scenarios.whyUnusable(each);
        return reason != null
                ? new Outcome.Skipped(reason)
                : scenarios.outcome(
                        "After %s, the state differs from that of a new resource"
                                .formatted(each.edit()),
                        scenarios.check(each));
    }

    private Outcome revert(Scenarios.EditScenarios each) {
        if (!(edit(each) instanceof Outcome.Passed)) {
            return new Outcome.Skipped("the edit itself has not passed");
        }
        var edit = each.edit();
        return check(
                "After %s and reverting that, the state is not as before".formatted(edit),
                each.edited()
                        .then(
                                "edit",
                                run ->
                                        run.user()
                                                .patch(
                                                        edit.sample().object(),
                                                        edit.revertingPatch()),
                                History.like(scenarios.explorer, scenarios.main)));
    }

    private Outcome recreate() {
        if (scenarios.explorer.reference(scenarios.delete).failure() != null) {
            return new Outcome.Skipped("the deletion has not passed");
        }
        return check(
                "After deleting the samples and creating them again, the state is not as before",
                scenarios.delete.then(
                        "recreate",
                        scenarios::createSamples,
                        History.like(scenarios.explorer, scenarios.main)));
    }
}
