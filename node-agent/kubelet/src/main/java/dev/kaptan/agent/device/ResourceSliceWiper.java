package dev.kaptan.agent.device;

import dev.kaptan.client.meta.FailureMessage;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Deletes the ResourceSlices of unregistered drivers, so that Pods are not allocated devices that
 * cannot be prepared. As in the kubelet, a driver first gets time to register again. The same delay
 * applies after an agent restart.
 */
public final class ResourceSliceWiper {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceSliceWiper.class);

    /** How long a driver has to register again; the same as in the kubelet. */
    static final Duration WIPING_DELAY = Duration.ofSeconds(30);

    /** A placeholder name for all drivers that have not registered since the agent started. */
    private static final String ALL = "";

    private final DraApi api;
    private final InstantSource clock;
    private final Map<String, Instant> due = new ConcurrentHashMap<>();

    public ResourceSliceWiper(DraApi api, InstantSource clock) {
        this.api = api;
        this.clock = clock;
        scheduleWipe(ALL);
    }

    /** Schedules the deletion of a driver's ResourceSlices, unless it registers again in time. */
    void scheduleWipe(String driver) {
        due.put(driver, clock.instant().plus(WIPING_DELAY));
    }

    void wipeDue(Predicate<String> registered) {
        due.forEach((driver, when) -> {
            if (!clock.instant().isBefore(when) && due.remove(driver, when)) {
                try {
                    delete(driver, registered);
                } catch (RuntimeException away) {
                    LOG.debug(
                            "Failed to delete ResourceSlices, will retry: {}",
                            FailureMessage.of(away));
                    due.putIfAbsent(driver, clock.instant().plus(WIPING_DELAY));
                }
            }
        });
    }

    private void delete(String driver, Predicate<String> registered) {
        if (registered.test(driver)) {
            return;
        }
        for (var slice : api.slices()) {
            var owner = slice.getSpec().getDriver();
            if ((driver.equals(ALL) || owner.equals(driver)) && !registered.test(owner)) {
                LOG.info("{} is deleted: driver {} is gone", slice.getMetadata().getName(), owner);
                api.delete(slice);
            }
        }
    }
}
