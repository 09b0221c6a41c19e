package dev.kaptan.controller.job;

import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicyOnExitCodesRequirement;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicyOnPodConditionsPattern;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicyRule;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/**
 * Evaluates a {@code podFailurePolicy} (KEP-3329) for a failed Pod; the first matching rule
 * applies.
 */
final class PodFailurePolicyMatcher {
    /** The default decision: the failure counts towards the backoff limits. */
    static final Decision COUNTED = new Decision(Action.COUNT, null);

    private final List<PodFailurePolicyRule> rules;

    PodFailurePolicyMatcher(List<PodFailurePolicyRule> rules) {
        this.rules = List.copyOf(rules);
    }

    enum Action {
        COUNT,
        IGNORE,
        FAIL_INDEX,
        FAIL_JOB;

        static Action of(String text) {
            return switch (text) {
                case "Ignore" -> IGNORE;
                case "FailIndex" -> FAIL_INDEX;
                case "FailJob" -> FAIL_JOB;
                default -> COUNT;
            };
        }
    }

    /**
     * The action for a failed Pod.
     *
     * @param message why the Job fails; null for all other actions
     */
    record Decision(Action action, @Nullable String message) {
        boolean counts() {
            return action != Action.IGNORE;
        }
    }

    Decision decide(Pod pod) {
        for (int i = 0; i < rules.size(); i++) {
            var rule = rules.get(i);
            var cause = cause(rule, pod);
            if (cause != null) {
                var action = Action.of(rule.getAction());
                return new Decision(
                        action,
                        action == Action.FAIL_JOB
                                ? cause + " matching FailJob rule at index " + i
                                : null);
            }
        }
        return COUNTED;
    }

    private static @Nullable String cause(PodFailurePolicyRule rule, Pod pod) {
        var name = pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
        var codes = rule.getOnExitCodes();
        if (codes != null) {
            var container =
                    terminatedContainers(pod)
                            .filter(each -> matches(codes, each))
                            .findFirst()
                            .orElse(null);
            return container == null
                    ? null
                    : "Container %s for pod %s failed with exit code %d"
                            .formatted(container.getName(), name, exitCode(container));
        }
        for (var pattern : rule.getOnPodConditions()) {
            if (matches(pattern, pod)) {
                return "Pod " + name + " has condition " + pattern.getType();
            }
        }
        return null;
    }

    private static Stream<ContainerStatus> terminatedContainers(Pod pod) {
        var status = pod.getStatus();
        return status == null
                ? Stream.of()
                : Stream.concat(
                                status.getContainerStatuses().stream(),
                                status.getInitContainerStatuses().stream())
                        .filter(each ->
                                each.getState() != null && each.getState().getTerminated() != null);
    }

    private static int exitCode(ContainerStatus container) {
        Integer code = container.getState().getTerminated().getExitCode();
        return code == null ? 0 : code;
    }

    private static boolean matches(
            PodFailurePolicyOnExitCodesRequirement codes, ContainerStatus container) {
        int code = exitCode(container);
        if (code == 0
                || (codes.getContainerName() != null
                        && !codes.getContainerName().equals(container.getName()))) {
            return false;
        }
        return codes.getValues().contains(code) == codes.getOperator().equals("In");
    }

    private static boolean matches(PodFailurePolicyOnPodConditionsPattern pattern, Pod pod) {
        var condition = PodStatusQueries.condition(pod, pattern.getType());
        var desired = pattern.getStatus() == null ? "True" : pattern.getStatus();
        return condition != null && desired.equals(condition.getStatus());
    }
}
