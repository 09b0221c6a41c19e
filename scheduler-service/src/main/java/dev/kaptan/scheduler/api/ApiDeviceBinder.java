package dev.kaptan.scheduler.api;

import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.EventType;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.scheduler.device.BindingConditions;
import dev.kaptan.scheduler.device.ClaimAllocation;
import dev.kaptan.scheduler.device.InformerDeviceLookup;
import dev.kaptan.scheduler.loop.DeviceBinder;
import dev.kaptan.scheduler.loop.SlowReservation;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.NodeDescription;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Writes the allocation and {@code reservedFor} of ResourceClaims. If two schedulers allocate the
 * same device concurrently, the scheduler whose write came second releases the device.
 */
public final class ApiDeviceBinder implements DeviceBinder {

    private static final Logger LOG = LoggerFactory.getLogger(ApiDeviceBinder.class);

    private static final Duration CACHE_TIMEOUT = Duration.ofSeconds(30);

    /** Upstream's default {@code bindingTimeout}. */
    private static final Duration BINDING_TIMEOUT = Duration.ofMinutes(10);

    private static final Backoff POLLS =
            Backoff.exponential(Duration.ofMillis(2), Duration.ofMillis(200));

    private final ResourceClaimWriter claimWriter;
    private final InformerDeviceLookup devices;
    private final EventRecorder events;
    private final InstantSource clock;
    private final Function<String, @Nullable NodeDescription> nodes;

    /**
     * Creates the binder.
     *
     * @param nodes looks up a Node by name
     */
    public ApiDeviceBinder(
            ResourceClaimWriter claimWriter,
            InformerDeviceLookup devices,
            Function<String, @Nullable NodeDescription> nodes,
            EventRecorder events,
            InstantSource clock) {
        this.events = events;
        this.clock = clock;
        this.claimWriter = claimWriter;
        this.devices = devices;
        this.nodes = nodes;
    }

    @Override
    public @Nullable Reservation reserve(PodInfo info, String nodeName) {
        var pod = CachedPod.of(info);
        if (pod.rules().devices().isEmpty() && pod.demand().requests().extended().isEmpty()) {
            return null;
        }
        var node = nodes.apply(nodeName);
        var allocations = node == null ? null : devices.reserve(pod, node);
        if (allocations == null) {
            throw new IllegalStateException("devices were allocated elsewhere in the meantime");
        }
        return allocations.isEmpty() ? null : new ClaimReservation(pod, nodeName, allocations);
    }

    @Override
    public void releaseIdle(CachedPod pod) {
        for (ResourceClaim claim : devices.deallocatableClaims(pod)) {
            try {
                var released = claimWriter.deallocate(claim);
                return; // deallocating one claim may be enough
            } catch (KubernetesClientException rejected) {
                LOG.debug("{} keeps its devices: {}", ObjectKey.of(claim), rejected.getMessage());
            }
        }
    }

    private final class ClaimReservation implements SlowReservation {

        private final CachedPod pod;
        private final String nodeName;
        private final List<ClaimAllocation> allocations;

        /** The claim for the Pod's extended resources, once this reservation has created it. */
        private @Nullable ClaimAllocation created;

        /** The UID of a claim whose devices have not become ready, so that it needs others. */
        private @Nullable String unready;

        ClaimReservation(CachedPod pod, String nodeName, List<ClaimAllocation> allocations) {
            this.nodeName = nodeName;
            this.pod = pod;
            this.allocations = allocations;
        }

        /** As upstream, even the writes of the claims count as a wait. */
        @Override
        public boolean willWait() {
            return true;
        }

        private static boolean hasConditions(ClaimAllocation each) {
            var status = each.claim().getStatus();
            return BindingConditions.existIn(each.allocation())
                    || (status != null && BindingConditions.existIn(status.getAllocation()));
        }

        @Override
        public void preBind() {
            var written = new ArrayList<ResourceClaim>();
            var conditional = new ArrayList<ResourceClaim>();
            for (ClaimAllocation planned : allocations) {
                ClaimAllocation each = createIfPlanned(planned);
                var claim = each.claim();
                if (each.allocation() != null || !ClaimReservations.contains(claim, pod.uid())) {
                    claim = claimWriter.write(each, pod.id());
                }
                if (each.allocation() != null) {
                    written.add(claim);
                }
                if (hasConditions(each)) {
                    conditional.add(claim);
                }
                if (each.extended() != null) {
                    claimWriter.recordInPod(pod.id(), each.claim(), each.extended().mappings());
                }
            }
            written.forEach(this::awaitInCache);
            for (ResourceClaim claim : written) {
                var device = devices.conflictingDevice(claim);
                if (device != null) {
                    throw new IllegalStateException(
                            "device %s of claim %s was allocated elsewhere in the meantime"
                                    .formatted(device, ObjectKey.of(claim)));
                }
            }
            allocations.forEach(each -> devices.release(each.claim()));
            if (!conditional.isEmpty()) {
                events.withSource(pod.schedulerName())
                        .record(
                                ApiSchedulingReporter.reference(pod.id()),
                                EventType.NORMAL,
                                "BindingConditionsPending",
                                "waiting for binding conditions for device on node " + nodeName);
                var deadline = Deadline.in(BINDING_TIMEOUT, clock);
                conditional.forEach(claim -> awaitConditions(claim, deadline));
            }
        }

        private void awaitConditions(ResourceClaim claim, Deadline deadline) {
            awaitInCache(claim);
            unready = claim.getMetadata().getUid();
            await(
                    deadline,
                    () -> isReady(claim),
                    "device binding timeout: claim=" + claim.getMetadata().getName());
            unready = null;
        }

        private boolean isReady(ResourceClaim reserved) {
            var claim = devices.current(reserved);
            if (claim == null || !ClaimReservations.contains(claim, pod.uid())) {
                throw new IllegalStateException(
                        "claim %s is no longer reserved".formatted(ObjectKey.of(reserved)));
            }
            var failure = BindingConditions.failure(claim).orElse(null);
            if (failure != null) {
                throw new IllegalStateException(
                        "device binding failed: claim=%s, reason=%s, message=\"%s\""
                                .formatted(
                                        claim.getMetadata().getName(),
                                        failure.getReason(),
                                        failure.getMessage()));
            }
            return BindingConditions.areMet(claim);
        }

        private ClaimAllocation createIfPlanned(ClaimAllocation allocation) {
            if (!allocation.isPlanned()) {
                return allocation;
            }
            created =
                    new ClaimAllocation(
                            claimWriter.create(allocation.claim()),
                            allocation.allocation(),
                            allocation.extended());
            return created;
        }

        private void withdraw(ClaimAllocation allocation) {
            if (!allocation.isPlanned()) {
                claimWriter.withdraw(
                        allocation.claim(),
                        pod.uid(),
                        allocation.allocation() != null
                                || allocation.claim().getMetadata().getUid().equals(unready));
            } else if (created != null) {
                var claim = created.claim();
                claimWriter.withdraw(claim, pod.uid(), true);
                claimWriter.delete(claim);
            }
        }

        /**
         * Waits until the informer cache has the updated claim. Releasing the in-memory hold
         * earlier would make its devices appear free.
         */
        private void awaitInCache(ResourceClaim written) {
            await(
                    Deadline.in(CACHE_TIMEOUT),
                    () -> devices.hasObserved(written),
                    "claim %s was written but did not appear in the informer cache"
                            .formatted(ObjectKey.of(written)));
        }

        private static void await(Deadline deadline, BooleanSupplier condition, String timeout) {
            try {
                for (int polls = 0; !condition.getAsBoolean(); polls++) {
                    if (!deadline.pause(POLLS.after(polls))) {
                        throw new IllegalStateException(timeout);
                    }
                }
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("the scheduler is shutting down", stopping);
            }
        }

        @Override
        public void unreserve() {
            for (ClaimAllocation each : allocations) {
                try {
                    withdraw(each);
                } catch (RuntimeException rejected) {
                    // Only log the failure: the Pod's next scheduling attempt reuses or releases
                    // the claim.
                    LOG.warn(
                            "{} stays reserved for {}: {}",
                            Objects.requireNonNullElse(
                                    each.claim().getMetadata().getName(), "a new claim"),
                            pod.id(),
                            FailureMessage.of(rejected));
                } finally {
                    devices.release(each.claim());
                }
            }
        }
    }
}
