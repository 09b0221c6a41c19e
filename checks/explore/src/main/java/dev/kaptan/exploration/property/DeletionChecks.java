package dev.kaptan.exploration.property;

import dev.kaptan.exploration.judge.Goal;
import dev.kaptan.exploration.judge.RunFailure;
import dev.kaptan.exploration.judge.Step;
import dev.kaptan.exploration.manifest.OperatorInstaller;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.state.Difference;

import java.util.List;

/** Deleting the samples, or their namespace, ends and leaves nothing behind. */
final class DeletionChecks {
    private DeletionChecks() {}

    static List<Check> checks() {
        return List.of(
                new Check(Property.CLEANS_UP, "resource", DeletionChecks::samples),
                new Check(Property.CLEANS_UP, "namespace", DeletionChecks::namespaces));
    }

    /** The data on a volume that outlives its sample may be useless without the old password. */
    private static Outcome samples(Scenarios scenarios) {
        var problem = scenarios.judge.check(scenarios.delete(), scenarios::leftovers);
        if (problem != null
                && problem.run().failure() == null
                && problem.differences().stream()
                        .allMatch(each -> each.object().startsWith("Secret "))
                && problem.run().state().objects().stream()
                        .anyMatch(each -> each.kind().equals("PersistentVolumeClaim"))) {
            return new Outcome.Noted(
                    "%s outlives the samples, as a PersistentVolumeClaim does"
                            .formatted(problem.differences().getFirst().object()));
        }
        return scenarios.outcome("Objects remain after the samples are deleted", problem);
    }

    private static Outcome namespaces(Scenarios scenarios) {
        var names =
                scenarios.subject.manifests.samples().stream()
                        .map(Manifest::namespace)
                        .distinct()
                        .toList();
        if (names.stream().anyMatch(each -> each.isEmpty() || OperatorInstaller.isBuiltIn(each))) {
            return new Outcome.Skipped("not all samples are in a namespace that can be deleted");
        }
        var left = scenarios.leftovers(scenarios.judge.reference(scenarios.delete()).state());
        if (left.stream().anyMatch(each -> scenarios.subject.isSample(each.object()))) {
            return new Outcome.Skipped("the samples cannot be deleted on their own either");
        }
        var known = left.stream().map(Difference::location).toList();
        Goal gone = scenarios::leftovers;
        var problem =
                scenarios.judge.check(
                        scenarios.main.then("delete-namespace", new Step.DeleteNamespaces(names)),
                        gone.only(each -> !known.contains(each.location())));
        var failure = problem == null ? null : problem.run().failure();
        return failure != null && failure.reason() == RunFailure.Reason.EXITS
                ? new Outcome.Skipped("the operator needs this namespace itself")
                : scenarios.outcome(
                        "Objects remain after the namespace of the samples is deleted", problem);
    }
}
