package dev.kaptan.testcluster.node;

import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.ScriptedBehavior;
import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.junit.internal.ContainerRule;
import dev.kaptan.junit.internal.Registration;
import dev.kaptan.runtime.ContainerState.ExitCause;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import io.fabric8.kubernetes.api.model.Pod;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

/** The container behaviors that a test has scripted. Later rules override earlier ones. */
public final class ContainerRules implements PodScript {

    private final List<ActiveRule> rules = new CopyOnWriteArrayList<>();

    /** Compares by identity, so that closing one of two equal rules keeps the other. */
    private static final class ActiveRule {
        final ContainerRule rule;
        final LabelSelector labels;

        ActiveRule(ContainerRule rule) {
            this.rule = rule;
            this.labels = parse(Objects.requireNonNullElse(rule.selector().labels(), ""));
        }

        boolean selects(Pod pod, PodContainer container) {
            var selector = rule.selector();
            boolean specific = selector.image() != null || selector.container() != null;
            return (specific || container.role() == PodContainer.ContainerRole.MAIN)
                    && (selector.image() == null || hasImage(container, selector.image()))
                    && (selector.container() == null
                            || selector.container().equals(container.name()))
                    && (selector.namespace() == null
                            || selector.namespace().equals(pod.getMetadata().getNamespace()))
                    && labels.matches(pod.getMetadata().getLabels());
        }
    }

    private static LabelSelector parse(String text) {
        try {
            return LabelSelector.parse(text);
        } catch (RuntimeException invalid) {
            throw new IllegalArgumentException(
                    "invalid label selector '" + text + "': " + invalid.getMessage());
        }
    }

    private static boolean hasImage(PodContainer container, String image) {
        return container.image().matches(Pattern.quote(image) + "(:[^/@]+)?(@.+)?");
    }

    /** Adds a rule, and applies it to the containers that are running. */
    public Registration add(ContainerRule rule, SimulatedNodes nodes) {
        var active = new ActiveRule(rule);
        rules.add(active);
        var neutral = new ScriptedBehavior(SimulatedBehavior.runsForever(), true, null, null);
        nodes.applyToRunning(active::selects, apply(rule, neutral).process());
        nodes.resync();
        return () -> {
            if (rules.remove(active)) {
                nodes.resync();
            }
        };
    }

    @Override
    public ScriptedBehavior of(Pod pod, PodContainer container) {
        var result = ScriptedBehavior.unscripted(pod, container);
        for (var active : rules) {
            if (active.selects(pod, container)) {
                result = apply(active.rule, result);
            }
        }
        return result;
    }

    private static ScriptedBehavior apply(ContainerRule rule, ScriptedBehavior base) {
        var result = base;
        for (var behavior : rule.behaviors()) {
            var exec = behavior.exec();
            result =
                    new ScriptedBehavior(
                            process(behavior, result.process()),
                            Objects.requireNonNullElse(behavior.ready(), result.ready()),
                            behavior.pullFailure() == null
                                    ? result.pullFailure()
                                    : behavior.pullFailure(),
                            exec == null ? result.exec() : exec.andThen(ContainerRules::result));
        }
        return result;
    }

    private static SimulatedBehavior process(
            ContainerRule.Behavior behavior, SimulatedBehavior base) {
        var log = Objects.requireNonNullElse(behavior.log(), base.log());
        var exit = behavior.exit();
        return exit == null
                ? base.writing(log.toArray(String[]::new))
                : new SimulatedBehavior(
                        exit.after(),
                        exit.code(),
                        exit.outOfMemory() ? ExitCause.OUT_OF_MEMORY : ExitCause.EXITED,
                        log,
                        true,
                        null);
    }

    private static ExecResult result(ContainerRule.Output output) {
        return new ExecResult(
                output.exitCode(),
                output.stdout().getBytes(StandardCharsets.UTF_8),
                output.stderr().getBytes(StandardCharsets.UTF_8));
    }
}
