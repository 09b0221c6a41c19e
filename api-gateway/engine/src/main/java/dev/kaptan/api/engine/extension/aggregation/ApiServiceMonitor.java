package dev.kaptan.api.engine.extension.aggregation;

import dev.kaptan.api.engine.endpoints.discovery.AggregatedGroupVersion;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.ExtensionServer;
import dev.kaptan.api.engine.extension.aggregation.ApiServiceEndpointResolver.Resolution;
import dev.kaptan.api.engine.extension.aggregation.ExtensionDiscoveryCheck.DiscoveryResult;
import dev.kaptan.api.engine.storage.cache.CacheSyncLoop;
import dev.kaptan.api.model.builtin.extension.JsonStatusCondition;
import dev.kaptan.helpers.time.Backoff;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Monitors the availability of one remote APIService, periodically and when its endpoints change.
 * It has its own thread, so a hanging server delays only its own next check.
 */
final class ApiServiceMonitor implements AutoCloseable {

    private static final Duration MIN_DELAY = Duration.ofSeconds(1);
    private static final Duration MAX_DELAY = Duration.ofSeconds(30);

    /** The last observed state; {@code server} is null while no server is reachable. */
    private record AvailabilityState(
            @Nullable ExtensionServer server, AggregatedGroupVersion version) {}

    private final RemoteApiServiceSpec api;
    private final ApiServiceEndpointResolver services;
    private final ExtensionDiscoveryCheck check;
    private final Consumer<JsonStatusCondition> report;
    private final Runnable changed;
    private final CacheSyncLoop syncLoop;
    private volatile AvailabilityState state;
    private int failures;

    /**
     * Creates a monitor.
     *
     * @param report writes the APIService's {@code Available} condition
     * @param changed called when the result of {@link #version} has changed
     */
    ApiServiceMonitor(
            RemoteApiServiceSpec api,
            ApiServiceEndpointResolver services,
            ExtensionDiscoveryCheck check,
            Consumer<JsonStatusCondition> report,
            Runnable changed) {
        this.api = api;
        this.services = services;
        this.check = check;
        this.report = report;
        this.changed = changed;
        this.state = new AvailabilityState(null, versionOf(false, null, null));
        this.syncLoop =
                new CacheSyncLoop(
                        "endpoints of the APIService " + api.name(),
                        () -> services.watch(api),
                        () -> {
                            checkAvailability();
                            return nextCheckDelay();
                        });
    }

    void start() {
        syncLoop.start();
    }

    RemoteApiServiceSpec api() {
        return api;
    }

    /** Returns the server to proxy requests to, or null while none is reachable. */
    @Nullable ExtensionServer server() {
        return state.server();
    }

    AggregatedGroupVersion version() {
        return state.version();
    }

    private void checkAvailability() throws InterruptedException {
        switch (services.find(api)) {
            case Resolution.Unresolved(String reason, String message) ->
                    unavailable(reason, message);
            case Resolution.Resolved(ExtensionServer server) -> checkServer(server);
        }
    }

    private void checkServer(ExtensionServer server) throws InterruptedException {
        DiscoveryResult result = check.resources(server);
        if (result.resources() == null) {
            unavailable("FailedDiscoveryCheck", result.failure());
            return;
        }
        AggregatedGroupVersion known = state.version();
        update(server, versionOf(true, result.resources(), known.openApi()));
        report.accept(condition(true, "Passed", "all checks passed"));
        byte[] openApi = check.openApi(server);
        if (openApi != null) {
            update(server, versionOf(true, result.resources(), openApi));
        }
        failures = 0;
    }

    private AggregatedGroupVersion versionOf(
            boolean current, @Nullable ObjectNode resources, byte @Nullable [] openApi) {
        return new AggregatedGroupVersion(
                api.group(),
                api.version(),
                api.groupPriority(),
                api.versionPriority(),
                current,
                resources,
                openApi);
    }

    /** Marks the APIService unavailable but keeps its last discovery documents. */
    private void unavailable(String reason, String message) {
        AggregatedGroupVersion known = state.version();
        update(null, versionOf(false, known.resources(), known.openApi()));
        report.accept(condition(false, reason, message));
        failures++;
    }

    /**
     * Returns the delay before the next check if no endpoint changes. It grows with each failure.
     */
    private Duration nextCheckDelay() {
        return failures == 0
                ? MAX_DELAY
                : Backoff.exponential(MIN_DELAY, MAX_DELAY).after(failures);
    }

    private static JsonStatusCondition condition(boolean available, String reason, String message) {
        return new JsonStatusCondition("Available", available, reason, message);
    }

    private void update(@Nullable ExtensionServer server, AggregatedGroupVersion version) {
        AggregatedGroupVersion before = state.version();
        state = new AvailabilityState(server, version);
        if (!version.equals(before)) {
            changed.run();
        }
    }

    @Override
    public void close() {
        syncLoop.close();
    }
}
