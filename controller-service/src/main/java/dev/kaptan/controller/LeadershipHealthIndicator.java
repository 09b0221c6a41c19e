package dev.kaptan.controller;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Reports healthy while on standby, and as the leader once the informers have synced. */
final class LeadershipHealthIndicator implements HealthIndicator {
    private final ControllerManager manager;

    LeadershipHealthIndicator(ControllerManager manager) {
        this.manager = manager;
    }

    @Override
    public Health health() {
        var unsynced = manager.unsynced();
        var health = unsynced.isEmpty() ? Health.up() : Health.down();
        return health.withDetail("leading", manager.isLeader())
                .withDetail("waitingFor", unsynced)
                .build();
    }
}
