package dev.kaptan.gateway.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

class EngineStarterTest {

    private static ApiRequest request(String path) {
        return new ApiRequest(
                "GET",
                RequestInfoFactory.parse("GET", path, QueryParameters.NONE),
                QueryParameters.NONE,
                "*/*",
                "",
                "",
                User.anonymous(),
                () -> new byte[0]);
    }

    private static int code(ApiServer server, String path) {
        return ((ApiResponse.Document) server.serve(request(path))).code();
    }

    @Test
    void isLiveButNotReadyUntilTheStoreResponds() {
        try (var start = new EngineStarter(port -> failing())) {
            assertThat(code(start.get(), "/livez")).isEqualTo(200);
            assertThat(code(start.get(), "/readyz")).isEqualTo(500);
            assertThatThrownBy(() -> start.get().serve(request("/api/v1/pods")))
                    .isInstanceOfSatisfying(
                            ApiException.class, e -> assertThat(e.code()).isEqualTo(503));
            assertThat(start.isRunning()).isFalse();
        }
    }

    private static ApiServer failing() {
        throw StoreException.unavailable("nobody there", new IllegalStateException());
    }

    @Test
    void servesOnlyHealthEndpointsBeforeTheEngineRuns() {
        try (var start = new EngineStarter(port -> failing())) {
            var authorizer = start.get().authorizer();
            assertThat(authorizer.authorize(User.anonymous(), request("/livez").info()))
                    .isInstanceOf(
                            dev.kaptan.plugin.authorization.Authorizer.Decision.Allowed.class);
            var admin = User.of("admin", User.MASTERS_GROUP);
            assertThatThrownBy(() -> authorizer.authorize(admin, request("/metrics").info()))
                    .isInstanceOf(ApiException.class);
        }
    }

    /**
     * Otherwise other authenticators would receive a token that the engine may recognize a moment
     * later.
     */
    @Test
    void neverReportsATokenAsUnknownBeforeTheEngineRuns() {
        try (var start = new EngineStarter(port -> failing())) {
            var tokens = start.get().tokens();
            assertThatThrownBy(() -> tokens.authenticate("of a service account", List.of()))
                    .isInstanceOfSatisfying(
                            ApiException.class, e -> assertThat(e.code()).isEqualTo(503));
        }
    }

    @Test
    void retriesUntilTheStoreResponds() throws Exception {
        var attempts = new AtomicInteger();
        var third = new CountDownLatch(3);
        var running = new StartingApiServer("stands in for a running one");
        try (var start =
                new EngineStarter(port -> {
                    third.countDown();
                    return attempts.incrementAndGet() < 3 ? failing() : running;
                })) {
            start.start(6443);
            assertThat(third.await(30, TimeUnit.SECONDS)).isTrue();
            long end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
            while (start.get() != running && System.nanoTime() < end) {
                Thread.onSpinWait();
            }
            assertThat(start.get()).isSameAs(running);
        }
    }
}
