package dev.kaptan.scheduler.api;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.device.ClaimReservations;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.scheduler.device.ClaimAllocation;
import dev.kaptan.scheduler.device.InformerDeviceLookup;
import dev.kaptan.scheduler.loop.DeviceBinder;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.PodInfo;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Writes allocations and users of ResourceClaims. Two schedulers may choose one device for two
 * claims at the same moment: the one whose write the mirror shows later gives it back.
 */
public final class ApiDeviceBinder implements DeviceBinder {

    private static final Logger LOG = LoggerFactory.getLogger(ApiDeviceBinder.class);
    private static final long SHOWN_WITHIN_MILLIS = 30_000;
    private static final long LONGEST_SLEEP_MILLIS = 200;

    private final ResourceClaimWriter requests;
    private final InformerDeviceLookup devices;
    private final Function<String, @Nullable NodeDescription> nodes;

    /**
     * @param nodes finds a Node by its name
     */
    public ApiDeviceBinder(
            ResourceClaimWriter requests,
            InformerDeviceLookup devices,
            Function<String, @Nullable NodeDescription> nodes) {
        this.requests = requests;
        this.devices = devices;
        this.nodes = nodes;
    }

    @Override
    public @Nullable Reservation reserve(PodInfo pod, String nodeName) {
        var node = nodes.apply(nodeName);
        var allocations = node == null ? null : devices.reserve(pod, node);
        return allocations == null ? null : new ClaimReservation(pod, allocations);
    }

    @Override
    public void releaseIdle(PodInfo pod) {
        for (ResourceClaim claim : devices.idle(pod)) {
            try {
                var released = requests.free(claim);
                return; // one may be enough
            } catch (KubernetesClientException refused) {
                LOG.debug("{} keeps its devices: {}", ObjectKey.of(claim), refused.getMessage());
            }
        }
    }

    private final class ClaimReservation implements Reservation {
        private final PodInfo pod;
        private final List<ClaimAllocation> allocations;

        ClaimReservation(PodInfo pod, List<ClaimAllocation> allocations) {
            this.pod = pod;
            this.allocations = allocations;
        }

        @Override
        public void write() {
            var written = new ArrayList<ResourceClaim>();
            for (ClaimAllocation each : allocations) {
                if (each.allocation() != null) {
                    written.add(requests.write(each, pod.name()));
                } else if (!ClaimReservations.contains(each.claim(), pod.uid())) {
                    var reserved = requests.write(each, pod.name());
                }
            }
            written.forEach(this::awaitShown);
            for (ResourceClaim claim : written) {
                var device = devices.contested(claim);
                if (device != null) {
                    throw new IllegalStateException(
                            "device %s of claim %s was allocated elsewhere in the meantime"
                                    .formatted(device, ObjectKey.of(claim)));
                }
            }
            allocations.forEach(each -> devices.settled(each.claim()));
        }

        /** Until then the devices are held, so that there is no moment at which they seem free. */
        private void awaitShown(ResourceClaim written) {
            long sleep = 1;
            for (long slept = 0; !devices.shows(written); slept += sleep) {
                if (slept > SHOWN_WITHIN_MILLIS) {
                    throw new IllegalStateException(
                            "claim %s was written and not seen".formatted(ObjectKey.of(written)));
                }
                sleep = Math.min(2 * sleep, LONGEST_SLEEP_MILLIS);
                try {
                    Thread.sleep(sleep);
                } catch (InterruptedException stopping) {
                    Thread.currentThread().interrupt();
                    throw new IllegalStateException("the scheduler stops", stopping);
                }
            }
        }

        @Override
        public void giveBack() {
            for (ClaimAllocation each : allocations) {
                try {
                    requests.withdraw(each, pod.uid());
                } catch (RuntimeException refused) {
                    // Found by the next attempt: such a claim is idle, or has devices for the Pod.
                    LOG.warn(
                            "{} stays reserved for {}: {}",
                            ObjectKey.of(each.claim()),
                            pod.name(),
                            FailureMessage.of(refused));
                } finally {
                    devices.settled(each.claim());
                }
            }
        }
    }
}
