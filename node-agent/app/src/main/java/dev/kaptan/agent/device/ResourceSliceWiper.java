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
 * Deletes the ResourceSlices of drivers that do not come back, so that no Pod gets devices here
 * that nobody can make ready. A driver that starts again has the kubelet's time for that, after a
 * restart of the agent, too.
 */
public final class ResourceSliceWiper {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceSliceWiper.class);

    /** The kubelet's. */
    static final Duration DELAY = Duration.ofSeconds(30);

    /** Stands for every driver of which the agent has not heard since it started. */
    private static final String ALL = "";

    private final DeviceApi api;
    private final InstantSource clock;
    private final Map<String, Instant> due = new ConcurrentHashMap<>();

    public ResourceSliceWiper(DeviceApi api, InstantSource clock) {
        this.api = api;
        this.clock = clock;
        gone(ALL);
    }

    /** A driver has left, and may come back. */
    void gone(String driver) {
        due.put(driver, clock.instant().plus(DELAY));
    }

    void look(Predicate<String> registered) {
        due.forEach((driver, when) -> {
            if (!clock.instant().isBefore(when) && due.remove(driver, when)) {
                try {
                    delete(driver, registered);
                } catch (RuntimeException away) {
                    LOG.debug("slices are not deleted yet: {}", FailureMessage.of(away));
                    due.putIfAbsent(driver, clock.instant().plus(DELAY));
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
