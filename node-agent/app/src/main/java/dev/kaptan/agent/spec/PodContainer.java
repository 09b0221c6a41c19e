package dev.kaptan.agent.spec;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerRestartRule;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** A container as the Pod asks for it, and the part it plays there. */
public record PodContainer(Container spec, ContainerRole role, RestartPolicy restartPolicy) {
    private static final String RESTART_ALL = "RestartAllContainers";

    /** A sidecar is an init container that is restarted always (KEP-753). */
    public enum ContainerRole {
        INIT,
        SIDECAR,
        MAIN,

        /** Added to a Pod that runs, and started once (KEP-277). */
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

    public String name() {
        return spec.getName();
    }

    public String image() {
        return spec.getImage() == null ? "" : spec.getImage();
    }

    /** Changes when the container must be replaced: as upstream, by name and image alone. */
    public String hash() {
        var crc = new CRC32();
        crc.update((name() + '\0' + image()).getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }

    /** Whether a run that ended with this code calls for another one. */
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

    /** Whether such an end has all containers of the Pod begin anew (KEP-5532). */
    public boolean restartsAllAfter(int exitCode) {
        var rule = rule(exitCode);
        return rule != null && RESTART_ALL.equals(rule.getAction());
    }

    /** Whether some end of it has. */
    public boolean mayRestartAll() {
        return spec.getRestartPolicyRules().stream()
                .anyMatch(rule -> RESTART_ALL.equals(rule.getAction()));
    }

    /** The first rule that fits, which counts before every policy (KEP-5307); null if none does. */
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

    /** Those that the Pod was created with: init containers and sidecars first, in their order. */
    public static List<PodContainer> all(Pod pod) {
        return Stream.concat(inits(pod).stream(), mains(pod).stream()).toList();
    }

    public static List<PodContainer> inits(Pod pod) {
        var podPolicy = RestartPolicy.of(pod.getSpec().getRestartPolicy());
        return pod.getSpec().getInitContainers().stream()
                .map(spec ->
                        "Always".equals(spec.getRestartPolicy())
                                ? new PodContainer(spec, ContainerRole.SIDECAR, RestartPolicy.ALWAYS)
                                : new PodContainer(spec, ContainerRole.INIT, initPolicy(podPolicy, spec)))
                .toList();
    }

    public static List<PodContainer> mains(Pod pod) {
        return pod.getSpec().getContainers().stream()
                .map(spec -> new PodContainer(spec, ContainerRole.MAIN, mainPolicy(pod, spec)))
                .toList();
    }

    public static @Nullable PodContainer named(Pod pod, String name) {
        return Stream.concat(all(pod).stream(), ephemerals(pod).stream())
                .filter(c -> c.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    public static List<PodContainer> ephemerals(Pod pod) {
        return pod.getSpec().getEphemeralContainers().stream()
                .map(spec ->
                        new PodContainer(asContainer(spec), ContainerRole.EPHEMERAL, RestartPolicy.NEVER))
                .toList();
    }

    /** Whose processes an ephemeral container shares; null where it has its own. */
    public static @Nullable String target(Pod pod, String name) {
        return pod.getSpec().getEphemeralContainers().stream()
                .filter(spec -> spec.getName().equals(name))
                .map(EphemeralContainer::getTargetContainerName)
                .filter(target -> target != null && !target.isEmpty())
                .findFirst()
                .orElse(null);
    }

    /** The API has a type of its own for them, with the same fields. */
    private static Container asContainer(EphemeralContainer spec) {
        return Serialization.unmarshal(Serialization.asJson(spec), Container.class);
    }

    /** An init container that succeeded is done, whatever the Pod's policy says. */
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
