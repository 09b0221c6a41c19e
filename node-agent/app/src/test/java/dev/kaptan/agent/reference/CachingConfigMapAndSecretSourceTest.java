package dev.kaptan.agent.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;

@Timeout(60)
class CachingConfigMapAndSecretSourceTest {
    private final RecordingSource source = new RecordingSource();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final ConfigMapAndSecretSource cached =
            new CachingConfigMapAndSecretSource(source, Duration.ofSeconds(30), () -> now);

    @Test
    void readsOnceWithinTheTtl() {
        assertThat(cached.configMap("a", "x")).isEqualTo(cached.configMap("a", "x"));
        now = now.plusSeconds(29);
        cached.configMap("a", "x");
        assertThat(source.requested).containsExactly("configmap a/x");
        now = now.plusSeconds(1);
        cached.configMap("a", "x");
        assertThat(source.requested).hasSize(2);
    }

    @Test
    void distinguishesKindsNamespacesAndNames() {
        cached.configMap("a", "x");
        cached.configMap("a", "y");
        cached.configMap("b", "x");
        assertThat(cached.secret("a", "x")).isInstanceOf(Secret.class);
        assertThat(source.requested)
                .containsExactly("configmap a/x", "configmap a/y", "configmap b/x", "secret a/x");
    }

    @Test
    void cachesMissingObjects() {
        assertThat(cached.configMap("a", "none")).isNull();
        assertThat(cached.configMap("a", "none")).isNull();
        assertThat(source.requested).hasSize(1);
    }

    @Test
    void doesNotCacheFailures() {
        source.failing = true;
        assertThatThrownBy(() -> cached.configMap("a", "x")).hasMessage("the API is away");
        source.failing = false;
        assertThat(cached.configMap("a", "x")).isNotNull();
    }

    @Test
    void concurrentReadsShareOneRequest() throws Exception {
        source.gate = new CountDownLatch(1);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var asking = new ArrayList<Callable<@Nullable ConfigMap>>();
            for (int i = 0; i < 10; i++) {
                asking.add(() -> cached.configMap("a", "x"));
            }
            asking.add(() -> {
                source.gate.countDown();
                return null;
            });
            for (var response : threads.invokeAll(asking).subList(0, 10)) {
                assertThat(response.get()).isNotNull();
            }
        }
        assertThat(source.requested).hasSize(1);
    }

    private static final class RecordingSource implements ConfigMapAndSecretSource {
        private final List<String> requested = new CopyOnWriteArrayList<>();
        private volatile CountDownLatch gate = new CountDownLatch(0);
        private volatile boolean failing;

        @Override
        public @Nullable ConfigMap configMap(String namespace, String name) {
            recordRead("configmap " + namespace + "/" + name);
            return name.equals("none") ? null : new ConfigMapBuilder().build();
        }

        @Override
        public @Nullable Secret secret(String namespace, String name) {
            recordRead("secret " + namespace + "/" + name);
            return new SecretBuilder().build();
        }

        private void recordRead(String what) {
            requested.add(what);
            try {
                gate.await();
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
            if (failing) {
                throw new IllegalStateException("the API is away");
            }
        }
    }
}
