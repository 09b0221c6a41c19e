package dev.kaptan.exploration.run;

import dev.kaptan.agent.simulated.ScriptedBehavior;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.exploration.judge.RunFailure;
import dev.kaptan.exploration.judge.Step;
import dev.kaptan.observation.cluster.UserClient;
import dev.kaptan.observation.gateway.ClusterGateway;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.state.FinalState;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Set;

/** Takes the user's steps in one run. */
final class StepPerformer {
    private static final ScriptedBehavior RUNNING =
            new ScriptedBehavior(SimulatedBehavior.runsForever(), true, null, null);
    private static final ScriptedBehavior NOT_PULLED =
            new ScriptedBehavior(
                    SimulatedBehavior.runsForever(), false, "the image does not exist", null);

    private final Testbed testbed;
    private final OperatorSupervisor operator;
    private final UserClient user;
    private final Set<String> acceptedEdits = new HashSet<>();

    StepPerformer(Testbed testbed, OperatorSupervisor operator) {
        this.testbed = testbed;
        this.operator = operator;
        user = new UserClient(testbed.cluster());
    }

    Set<String> acceptedEdits() {
        return Set.copyOf(acceptedEdits);
    }

    /**
     * @param state the one in which the previous step ended
     * @throws RunFailure if a request is rejected, the operator does not start, or the test fails
     */
    void perform(Step step, FinalState state) throws InterruptedException {
        try {
            switch (step) {
                case Step.Start start -> start(start);
                case Step.Apply apply -> apply(apply);
                case Step.Test test -> test(test);
                case Step.DryRun dryRun -> dryRun.edits().forEach(this::tryEdit);
                case Step.DeleteNamespaces namespaces ->
                        namespaces.names().forEach(this::deleteNamespace);
                case Step.Damage damage -> damage(damage, state);
                case Step.Restart restart -> {
                    testbed.cluster()
                            .timeline()
                            .note(ClusterGateway.SETUP, "restarts the operator");
                    operator.restart();
                }
            }
        } catch (ApiException rejection) {
            throw RunFailure.of(rejection);
        }
    }

    private void start(Step.Start start) {
        testbed.cluster()
                .changeScript(script ->
                        (pod, container) -> {
                            if (container.image().contains(Step.MISSING_IMAGE)) {
                                return NOT_PULLED;
                            }
                            return start.keepsJobsRunning()
                                            && container.role() == PodContainer.ContainerRole.MAIN
                                    ? RUNNING
                                    : script.of(pod, container);
                        });
        operator.start();
    }

    private void apply(Step.Apply step) {
        var errors = new LinkedHashMap<Manifest, ApiException>();
        for (var next : step.to()) {
            var old = next.among(step.from());
            try {
                if (old == null) {
                    createOrPatch(next);
                } else if (!old.object().equals(next.object())) {
                    user.patch(next.object(), old.patchTo(next));
                }
            } catch (ApiException rejection) {
                errors.put(next, rejection);
            }
        }
        if (!errors.isEmpty()) {
            throw RunFailure.rejecting(errors);
        }
        step.from().reversed().stream()
                .filter(old -> old.among(step.to()) == null)
                .forEach(old -> user.delete(old.object()));
    }

    /** An operator may create a default object under the name of its sample. */
    private void createOrPatch(Manifest sample) {
        try {
            user.create(sample.object());
        } catch (ApiException rejection) {
            if (!rejection.reason().equals("AlreadyExists")) {
                throw rejection;
            }
            user.patch(sample.object(), sample.object());
        }
    }

    private void tryEdit(String id, Step.Apply edit) {
        if (edit.to().stream()
                .allMatch(next -> {
                    var old = next.among(edit.from());
                    return old == null
                            || old.equals(next)
                            || user.accepts(next.object(), old.patchTo(next));
                })) {
            acceptedEdits.add(id);
        }
    }

    private void test(Step.Test test) throws InterruptedException {
        apply(test.samples());
        try {
            testbed.test(operator::requireHealthy);
        } catch (InterruptedException e) {
            throw e;
        } catch (Throwable thrown) {
            throw RunFailure.ofTest(thrown);
        }
    }

    private void deleteNamespace(String name) {
        var namespace = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
        namespace.putObject("metadata").put("name", name);
        user.delete(namespace);
    }

    /** Sends no resourceVersion, which a controller may have made out of date. */
    private void damage(Step.Damage damage, FinalState state) {
        var object =
                state.all()
                        .filter(each -> each.name().equals(damage.object()))
                        .findFirst()
                        .orElseThrow(() ->
                                new RunFailure(
                                        RunFailure.Reason.DIVERGES,
                                        damage.object() + " does not exist in every run"))
                        .object();
        var pointer = damage.pointer();
        if (pointer == null) {
            user.delete(object);
            return;
        }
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
}
