package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.ForwardingKeyValueStore;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Starts servers whose store needs longer for a list than a request may wait. */
class SlowStartTest {

    private static final Duration DELAY = Duration.ofSeconds(5);

    @Test
    void eachStepOfTheStartWaitsForItsCache() throws Exception {
        var starts =
                Stream.of("clusterroles", "services", "customresourcedefinitions", "apiservices")
                        .<Callable<Integer>>map(slow -> () -> countNamespaces(slow))
                        .toList();
        try (var threads = Executors.newCachedThreadPool()) {
            for (var namespaces : threads.invokeAll(starts)) {
                assertThat(namespaces.get()).isEqualTo(4);
            }
        }
    }

    private static int countNamespaces(String slowResource) {
        try (var server = new TestServer(Clock.systemUTC(), slowFor(slowResource))) {
            return server.get("/api/v1/namespaces").path("items").size();
        }
    }

    /** Returns a store that delays the first list of a resource. */
    private static KeyValueStore slowFor(String resource) {
        var over = new CompletableFuture<Boolean>();
        return new ForwardingKeyValueStore(new InMemoryKeyValueStore(Clock.systemUTC())) {
            @Override
            public RangeResult list(
                    String prefix, @Nullable String startAfter, int limit, long revision) {
                if (prefix.contains("/" + resource + "/")) {
                    over.completeOnTimeout(true, DELAY.toMillis(), TimeUnit.MILLISECONDS).join();
                }
                return super.list(prefix, startAfter, limit, revision);
            }
        };
    }
}
