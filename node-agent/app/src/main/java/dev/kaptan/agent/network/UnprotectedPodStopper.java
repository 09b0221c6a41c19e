package dev.kaptan.agent.network;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.service.concurrent.Futures;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Stops the containers of a node that would not have started, because a NetworkPolicy that came
 * later cannot be enforced. The Pod's worker then refuses to restart them. A cause must persist, so
 * that a host whose tools are still being fetched stops nothing.
 */
public final class UnprotectedPodStopper {

    private static final Logger LOG = LoggerFactory.getLogger(UnprotectedPodStopper.class);

    private static final Duration DELAY = Duration.ofSeconds(5);

    private final Informer<Pod> pods;
    private final ContainerRuntime runtime;
    private final WarningEventReporter.WarningSink events;
    private final InstantSource clock;

    /** When to stop each exposed Pod, by its UID. Each family has a check of its own. */
    private final Map<IpFamily, Map<String, Instant>> pending = new HashMap<>();

    public UnprotectedPodStopper(
            Informer<Pod> pods,
            ContainerRuntime runtime,
            WarningEventReporter.WarningSink events,
            InstantSource clock) {
        this.pods = pods;
        this.runtime = runtime;
        this.events = events;
        this.clock = clock;
    }

    /**
     * Call it periodically.
     *
     * @param exposure returns why a Pod's traffic evades NetworkPolicies, or null
     */
    synchronized void check(IpFamily family, Function<Pod, @Nullable String> exposure) {
        var now = clock.instant();
        var due = pending.getOrDefault(family, Map.of());
        var next = new HashMap<String, Instant>();
        for (var pod : pods.store().list()) {
            var cause = runningContainers(pod).findAny().isPresent() ? exposure.apply(pod) : null;
            if (cause != null) {
                var time = due.getOrDefault(PodAccessors.uid(pod), now.plus(DELAY));
                if (!now.isBefore(time)) {
                    Thread.startVirtualThread(() -> stop(pod, cause));
                    time = now.plus(PodAccessors.gracePeriod(pod)).plus(DELAY);
                }
                next.put(PodAccessors.uid(pod), time);
            }
        }
        pending.put(family, next);
    }

    static Stream<String> runningContainers(Pod pod) {
        return Stream.ofNullable(pod.getStatus())
                .flatMap(status ->
                        Stream.of(
                                status.getInitContainerStatuses(),
                                status.getContainerStatuses(),
                                status.getEphemeralContainerStatuses()))
                .flatMap(List::stream)
                .filter(each -> each.getState() != null && each.getState().getRunning() != null)
                .map(ContainerStatus::getName);
    }

    private void stop(Pod pod, String cause) {
        events.warn(
                pod,
                "NetworkPolicyNotEnforced",
                "Stopping the containers, because the node cannot enforce a NetworkPolicy that"
                        + " concerns this Pod: "
                        + cause);
        try {
            Futures.forEachConcurrently(
                    runtime.containers().stream()
                            .filter(each ->
                                    each.pod().equals(PodAccessors.identity(pod))
                                            && each.state() instanceof ContainerState.Running)
                            .toList(),
                    each -> runtime.stopContainer(each.id(), PodAccessors.gracePeriod(pod)));
        } catch (ContainerRuntimeException e) {
            LOG.warn(
                    "pod {} runs without its NetworkPolicies: {}",
                    PodAccessors.format(pod),
                    e.getMessage());
        }
    }
}
