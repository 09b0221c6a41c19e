package dev.kaptan.api.engine.extension.aggregation;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.ExtensionServer;
import dev.kaptan.api.engine.extension.aggregation.ApiServiceEndpointResolver.Resolution;
import dev.kaptan.api.engine.extension.aggregation.ExtensionDiscoveryCheck.DiscoveryResult;
import dev.kaptan.api.engine.storage.cache.CacheSyncLoop;
import dev.kaptan.api.model.builtin.extension.CrdCondition;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Looks after one APIService that a Service answers, on a thread of its own: a server that hangs
 * holds up nothing but the next look at it. It looks again when the endpoints change, and from time
 * to time.
 */
final class ApiServiceMonitor implements AutoCloseable {

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofSeconds(30);
    private static final int MOST_DOUBLINGS = 5;

    /** What is known; {@code server} is null while none can be reached. */
    private record AvailabilityState(@Nullable ExtensionServer server, AggregatedGroupVersion version) {}

    private final RemoteApiServiceSpec api;
    private final ApiServiceEndpointResolver services;
    private final ExtensionDiscoveryCheck check;
    private final Consumer<CrdCondition> report;
    private final Runnable changed;
    private final CacheSyncLoop follower;
    private volatile AvailabilityState state;
    private int failures;

    /**
     * @param report writes the condition {@code Available}
     * @param changed is called when {@link #version} has changed
     */
    ApiServiceMonitor(
            RemoteApiServiceSpec api,
            ApiServiceEndpointResolver services,
            ExtensionDiscoveryCheck check,
            Consumer<CrdCondition> report,
            Runnable changed) {
        this.api = api;
        this.services = services;
        this.check = check;
        this.report = report;
        this.changed = changed;
        this.state = new AvailabilityState(null, known(false, null, null));
        this.follower =
                new CacheSyncLoop(
                        "endpoints of the APIService " + api.name(),
                        () -> services.watch(api),
                        () -> {
                            look();
                            return pause();
                        });
    }

    void start() {
        follower.start();
    }

    RemoteApiServiceSpec api() {
        return api;
    }

    /** The server to pass requests to, null while none can be reached. */
    @Nullable ExtensionServer server() {
        return state.server();
    }

    AggregatedGroupVersion version() {
        return state.version();
    }

    private void look() throws InterruptedException {
        switch (services.find(api)) {
            case Resolution.Unresolved(String reason, String message) -> unavailable(reason, message);
            case Resolution.Resolved(ExtensionServer server) -> ask(server);
        }
    }

    private void ask(ExtensionServer server) throws InterruptedException {
        DiscoveryResult result = check.resources(server);
        if (result.resources() == null) {
            unavailable("FailedDiscoveryCheck", result.failure());
            return;
        }
        AggregatedGroupVersion known = state.version();
        update(server, known(true, result.resources(), known.openApi()));
        report.accept(condition(true, "Passed", "all checks passed"));
        byte[] openApi = check.openApi(server);
        if (openApi != null) {
            update(server, known(true, result.resources(), openApi));
        }
        failures = 0;
    }

    private AggregatedGroupVersion known(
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

    /** What the server said last stays known. */
    private void unavailable(String reason, String message) {
        AggregatedGroupVersion known = state.version();
        update(null, known(false, known.resources(), known.openApi()));
        report.accept(condition(false, reason, message));
        failures++;
    }

    /** Until the next look where no endpoint changes: longer after each failure. */
    private Duration pause() {
        Duration longer = SHORTEST.multipliedBy(1L << Math.min(failures, MOST_DOUBLINGS));
        return failures == 0 || longer.compareTo(LONGEST) > 0 ? LONGEST : longer;
    }

    private static CrdCondition condition(boolean holds, String reason, String message) {
        return new CrdCondition("Available", holds, reason, message);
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
        follower.close();
    }
}
