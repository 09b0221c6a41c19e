package dev.kaptan.agent.spec;

import dev.kaptan.client.json.ModelSerialization;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerRestartRule;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * A container from a Pod spec, with its role and effective restart policy.
 *
 * @param podResources the Pod-level resources (KEP-2837), if the Pod has them
 */
public record PodContainer(
        Container spec,
        ContainerRole role,
        RestartPolicy restartPolicy,
        @Nullable ResourceRequirements podResources) {
    private static final String RESTART_ALL = "RestartAllContainers";

    /**
     * The role of a container. A sidecar is an init container with restart policy Always (KEP-753).
     */
    public enum ContainerRole {
        INIT,
        SIDECAR,
        MAIN,

        /**
         * An ephemeral container, which is added to a running Pod and never restarted (KEP-277).
         */
        EPHEMERAL
    }

    public enum RestartPolicy {
        ALWAYS,
        ON_FAILURE,
        NEVER;

        static RestartPolicy of(@Nullable String name) {
            return switch (name == null ? "Always" : name) {
                case "Never" -> NEVER;
                case "OnFailure" -> ON_FAILURE;
                default -> ALWAYS;
            };
        }
    }

    private static PodContainer of(
            Pod pod, Container spec, ContainerRole role, RestartPolicy restartPolicy) {
        return new PodContainer(spec, role, restartPolicy, pod.getSpec().getResources());
    }

    /** Returns the container's limits, and the Pod's for resources that it does not limit. */
    public Map<String, Quantity> effectiveLimits() {
        var limits = new HashMap<String, Quantity>();
        Stream.of(podResources, spec.getResources())
                .filter(Objects::nonNull)
                .map(ResourceRequirements::getLimits)
                .filter(Objects::nonNull)
                .forEach(limits::putAll);
        return limits;
    }

    public String name() {
        return spec.getName();
    }

    public String image() {
        return spec.getImage() == null ? "" : spec.getImage();
    }

    /**
     * Returns a hash that changes when the container must be replaced. Like upstream's, it covers
     * only the name and image.
     */
    public String hash() {
        var crc = new CRC32();
        crc.update((name() + '\0' + image()).getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }

    /** Returns whether the container restarts after exiting with this code. */
    public boolean restartsAfter(int exitCode) {
        if (rule(exitCode) != null) {
            return true;
        }
        return switch (restartPolicy) {
            case ALWAYS -> true;
            case ON_FAILURE -> exitCode != 0;
            case NEVER -> false;
        };
    }

    /** Returns whether this exit code restarts all containers of the Pod (KEP-5532). */
    public boolean restartsAllAfter(int exitCode) {
        var rule = rule(exitCode);
        return rule != null && RESTART_ALL.equals(rule.getAction());
    }

    /** Returns whether the container has a RestartAllContainers rule. */
    public boolean mayRestartAll() {
        return spec.getRestartPolicyRules().stream()
                .anyMatch(rule -> RESTART_ALL.equals(rule.getAction()));
    }

    /**
     * Returns the first restart rule that matches the exit code (KEP-5307), or null if none does.
     */
    private @Nullable ContainerRestartRule rule(int exitCode) {
        return spec.getRestartPolicyRules().stream()
                .filter(rule -> rule.getExitCodes() != null)
                .filter(rule -> {
                    boolean listed = rule.getExitCodes().getValues().contains(exitCode);
                    return "NotIn".equals(rule.getExitCodes().getOperator()) != listed;
                })
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the init containers and sidecars, then the main containers. Omits ephemeral
     * containers.
     */
    public static List<PodContainer> all(Pod pod) {
        return Stream.concat(initContainers(pod).stream(), mainContainers(pod).stream()).toList();
    }

    public static List<PodContainer> initContainers(Pod pod) {
        var podPolicy = RestartPolicy.of(pod.getSpec().getRestartPolicy());
        return pod.getSpec().getInitContainers().stream()
                .map(spec ->
                        "Always".equals(spec.getRestartPolicy())
                                ? of(pod, spec, ContainerRole.SIDECAR, RestartPolicy.ALWAYS)
                                : of(pod, spec, ContainerRole.INIT, initPolicy(podPolicy, spec)))
                .toList();
    }

    public static List<PodContainer> mainContainers(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .map(spec -> of(pod, spec, ContainerRole.MAIN, mainPolicy(pod, spec)))
                .toList();
    }

    /** Returns the containers of {@link #all}, and then the ephemeral containers. */
    public static List<PodContainer> allWithEphemeral(Pod pod) {
        return Stream.concat(all(pod).stream(), ephemeralContainers(pod).stream()).toList();
    }

    public static @Nullable PodContainer named(Pod pod, String name) {
        return allWithEphemeral(pod).stream()
                .filter(c -> c.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Returns the {@code fieldPath} by which an Event refers to a container. */
    public static String fieldPath(Pod pod, String name) {
        var container = named(pod, name);
        var field =
                switch (container == null ? ContainerRole.MAIN : container.role()) {
                    case INIT, SIDECAR -> "initContainers";
                    case MAIN -> "containers";
                    case EPHEMERAL -> "ephemeralContainers";
                };
        return "spec.%s{%s}".formatted(field, name);
    }

    public static List<PodContainer> ephemeralContainers(Pod pod) {
        return pod.getSpec().getEphemeralContainers().stream()
                .map(spec ->
                        of(pod, asContainer(spec), ContainerRole.EPHEMERAL, RestartPolicy.NEVER))
                .toList();
    }

    /** Returns the container whose process namespace an ephemeral container shares, or null. */
    public static @Nullable String target(Pod pod, String name) {
        return pod.getSpec().getEphemeralContainers().stream()
                .filter(spec -> spec.getName().equals(name))
                .map(EphemeralContainer::getTargetContainerName)
                .filter(target -> target != null && !target.isEmpty())
                .findFirst()
                .orElse(null);
    }

    /** Converts an EphemeralContainer to a Container, which has the same fields. */
    private static Container asContainer(EphemeralContainer spec) {
        return ModelSerialization.SHARED.unmarshal(
                ModelSerialization.SHARED.asJson(spec), Container.class);
    }

    /**
     * Returns an init container's restart policy. A Pod policy of Always becomes OnFailure, so that
     * a successful init container is not restarted.
     */
    private static RestartPolicy initPolicy(RestartPolicy podPolicy, Container spec) {
        if (spec.getRestartPolicy() != null) {
            return RestartPolicy.of(spec.getRestartPolicy());
        }
        return podPolicy == RestartPolicy.NEVER ? RestartPolicy.NEVER : RestartPolicy.ON_FAILURE;
    }

    private static RestartPolicy mainPolicy(Pod pod, Container spec) {
        return RestartPolicy.of(
                spec.getRestartPolicy() != null
                        ? spec.getRestartPolicy()
                        : pod.getSpec().getRestartPolicy());
    }
}
