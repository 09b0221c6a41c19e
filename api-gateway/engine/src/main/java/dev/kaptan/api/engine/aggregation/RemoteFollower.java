package dev.kaptan.api.engine.aggregation;

import dev.kaptan.api.engine.aggregation.ServerCheck.Result;
import dev.kaptan.api.engine.aggregation.ServiceLookup.Found;
import dev.kaptan.api.engine.cache.ChangeFollower;
import dev.kaptan.api.engine.request.ApiResponse.Extension;
import dev.kaptan.api.model.builtin.extension.DefinitionCondition;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Looks after one APIService that a Service answers, on a thread of its own: a server that hangs
 * holds up nothing but the next look at it. It looks again when the endpoints change, and from time
 * to time.
 */
final class RemoteFollower implements AutoCloseable {

    private static final Duration SHORTEST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofSeconds(30);
    private static final int MOST_DOUBLINGS = 5;

    /** What is known; {@code server} is null while none can be reached. */
    private record State(@Nullable Extension server, RemoteVersion version) {}

    private final RemoteApi api;
    private final ServiceLookup services;
    private final ServerCheck check;
    private final Consumer<DefinitionCondition> report;
    private final Runnable changed;
    private final ChangeFollower follower;
    private volatile State state;
    private int failures;

    /**
     * @param report writes the condition {@code Available}
     * @param changed is called when {@link #version} has changed
     */
    RemoteFollower(
            RemoteApi api,
            ServiceLookup services,
            ServerCheck check,
            Consumer<DefinitionCondition> report,
            Runnable changed) {
        this.api = api;
        this.services = services;
        this.check = check;
        this.report = report;
        this.changed = changed;
        this.state = new State(null, known(false, null, null));
        this.follower =
                new ChangeFollower(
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

    RemoteApi api() {
        return api;
    }

    /** The server to pass requests to, null while none can be reached. */
    @Nullable Extension server() {
        return state.server();
    }

    RemoteVersion version() {
        return state.version();
    }

    private void look() throws InterruptedException {
        switch (services.find(api)) {
            case Found.Nothing(String reason, String message) -> unavailable(reason, message);
            case Found.Server(Extension server) -> ask(server);
        }
    }

    private void ask(Extension server) throws InterruptedException {
        Result result = check.resources(server);
        if (result.resources() == null) {
            unavailable("FailedDiscoveryCheck", result.failure());
            return;
        }
        RemoteVersion known = state.version();
        update(server, known(true, result.resources(), known.openApi()));
        report.accept(condition(true, "Passed", "all checks passed"));
        byte[] openApi = check.openApi(server);
        if (openApi != null) {
            update(server, known(true, result.resources(), openApi));
        }
        failures = 0;
    }

    private RemoteVersion known(
            boolean current, @Nullable ObjectNode resources, byte @Nullable [] openApi) {
        return new RemoteVersion(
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
        RemoteVersion known = state.version();
        update(null, known(false, known.resources(), known.openApi()));
        report.accept(condition(false, reason, message));
        failures++;
    }

    /** Until the next look where no endpoint changes: longer after each failure. */
    private Duration pause() {
        Duration longer = SHORTEST.multipliedBy(1L << Math.min(failures, MOST_DOUBLINGS));
        return failures == 0 || longer.compareTo(LONGEST) > 0 ? LONGEST : longer;
    }

    private static DefinitionCondition condition(boolean holds, String reason, String message) {
        return new DefinitionCondition("Available", holds, reason, message);
    }

    private void update(@Nullable Extension server, RemoteVersion version) {
        RemoteVersion before = state.version();
        state = new State(server, version);
        if (!version.equals(before)) {
            changed.run();
        }
    }

    @Override
    public void close() {
        follower.close();
    }
}
