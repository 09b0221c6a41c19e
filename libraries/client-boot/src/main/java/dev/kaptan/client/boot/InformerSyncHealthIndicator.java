package dev.kaptan.client.boot;

import dev.kaptan.client.cache.SharedInformers;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Reports DOWN until all informer caches of the service have synced. */
public final class InformerSyncHealthIndicator implements HealthIndicator {
    private final SharedInformers informers;

    public InformerSyncHealthIndicator(SharedInformers informers) {
        this.informers = informers;
    }

    @Override
    public Health health() {
        var unsynced = informers.unsynced();
        return unsynced.isEmpty()
                ? Health.up().build()
                : Health.down().withDetail("waitingFor", unsynced).build();
    }
}
