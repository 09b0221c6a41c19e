package dev.kaptan.controller;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Reports a standby instance as healthy, and the leader as healthy once its informers have synced.
 */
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
