package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState.ExitCause;
import dev.kaptan.runtime.ContainerState.Exited;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The container instances that a Pod's status names and the runtime no longer has, as after {@code
 * docker rm} or the load of a snapshot. As for the kubelet, one that was running has been killed.
 * So it counts as a restart, and the restart policy decides whether it runs again.
 */
public final class LostContainers {

    /** The ID of their sandbox, which no runtime has. */
    static final String SANDBOX = "lost";

    /** The exit code that the kubelet reports for one. */
    public static final int KILLED = 137;

    private static final String MESSAGE =
            "The container could not be located when the pod was deleted.  The container used to be"
                    + " Running";

    private LostContainers() {}

    /** Returns what the runtime has, and an exited instance for each one that it has lost. */
    public static ObservedPod addTo(ObservedPod observed, Pod pod, Instant now) {
        var all = new ArrayList<>(observed.containers());
        for (var spec : PodContainer.allWithEphemeral(pod)) {
            var status = PodAccessors.status(pod, spec.name()).orElse(null);
            if (status != null) {
                exits(status, now)
                        .forEach((id, exit) -> {
                            if (observed.containers().stream()
                                    .noneMatch(each -> each.id().equals(withoutScheme(id)))) {
                                all.add(instance(pod, status, id, exit));
                            }
                        });
            }
        }
        return all.size() == observed.containers().size()
                ? observed
                : new ObservedPod(observed.sandboxes(), all);
    }

    public static boolean includes(Container container) {
        return container.sandboxId().equals(SANDBOX);
    }

    /** Returns how each instance in a status has ended if it is gone, by its container ID. */
    private static Map<String, Exited> exits(ContainerStatus status, Instant now) {
        var exits = new LinkedHashMap<String, Exited>();
        var last = status.getLastState() == null ? null : status.getLastState().getTerminated();
        if (last != null) {
            exits.put(last.getContainerID(), exit(last, now));
        }
        var state = status.getState();
        if (state != null && state.getTerminated() != null) {
            exits.put(status.getContainerID(), exit(state.getTerminated(), now));
        } else if (state != null && state.getRunning() != null) {
            var started = time(state.getRunning().getStartedAt(), now);
            exits.put(
                    status.getContainerID(),
                    new Exited(started, now, KILLED, ExitCause.LOST, MESSAGE));
        }
        exits.keySet().removeIf(id -> id == null || withoutScheme(id).isBlank());
        return exits;
    }

    private static Exited exit(ContainerStateTerminated reported, Instant now) {
        var cause =
                switch (Objects.requireNonNullElse(reported.getReason(), "")) {
                    case "OOMKilled" -> ExitCause.OUT_OF_MEMORY;
                    case "StartError" -> ExitCause.START_FAILED;
                    case "ContainerStatusUnknown" -> ExitCause.LOST;
                    default -> ExitCause.EXITED;
                };
        return new Exited(
                time(reported.getStartedAt(), now),
                time(reported.getFinishedAt(), now),
                Objects.requireNonNullElse(reported.getExitCode(), 0),
                cause,
                Objects.requireNonNullElse(reported.getMessage(), ""));
    }

    private static Container instance(Pod pod, ContainerStatus status, String id, Exited exit) {
        int restarts = Objects.requireNonNullElse(status.getRestartCount(), 0);
        var image = Objects.requireNonNullElse(status.getImageID(), "");
        return new Container(
                withoutScheme(id),
                SANDBOX,
                PodAccessors.identity(pod),
                status.getName(),
                Math.max(0, id.equals(status.getContainerID()) ? restarts : restarts - 1),
                image.isBlank() ? "unknown" : image,
                Objects.requireNonNullElse(status.getImage(), ""),
                exit,
                Map.of(),
                Instant.EPOCH);
    }

    private static String withoutScheme(String containerId) {
        int scheme = containerId.indexOf("://");
        return scheme < 0 ? containerId : containerId.substring(scheme + "://".length());
    }

    private static Instant time(@Nullable String reported, Instant otherwise) {
        return Objects.requireNonNullElse(ApiTimestamps.parse(reported), otherwise);
    }
}
