package dev.kaptan.cluster.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.service.Cleanups;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

class ComponentManagerTest {

    private final List<String> stopped = new CopyOnWriteArrayList<>();

    private interface Start {
        void run() throws IOException, InterruptedException;
    }

    private Component component(String name, Start start) {
        return new Component() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Status start(Cleanups stop) throws IOException, InterruptedException {
                stop.add(() -> stopped.add(name));
                start.run();
                return Status.READY;
            }
        };
    }

    @Test
    @Timeout(60)
    void componentsStartConcurrentlyAndStopInReverseOrder() {
        var last = new CountDownLatch(1);
        var manager =
                new ComponentManager(
                        List.of(
                                component("store", last::await),
                                component("api", last::await),
                                component("nodes", last::countDown)));

        manager.start(manager.names());
        assertThat(manager.unready()).isEmpty();
        manager.close();

        assertThat(stopped).containsExactly("nodes", "api", "store");
        assertThatThrownBy(() -> manager.start(List.of("api"))).hasMessage("the cluster is closed");
    }

    @Test
    void aComponentThatFailsToStartIsNamedAndItsPartsAreStopped() {
        var failing =
                component(
                        "api",
                        () -> {
                            throw new IOException("Address already in use");
                        });
        try (var manager = new ComponentManager(List.of(component("store", () -> {}), failing))) {
            assertThatThrownBy(() -> manager.start(manager.names()))
                    .hasMessage("api did not start: Address already in use");
            assertThat(stopped).containsExactly("api");
            assertThat(manager.unready()).containsExactly("api");
        }
        assertThat(stopped).containsExactly("api", "store");
    }

    @Test
    void oneComponentRestartsWhileTheOthersRun() {
        var starts = new AtomicInteger();
        try (var manager =
                new ComponentManager(
                        List.of(
                                component("api", starts::incrementAndGet),
                                component("nodes", starts::incrementAndGet)))) {
            manager.start(manager.names());
            manager.stop(List.of("nodes"));
            assertThat(manager.unready()).containsExactly("nodes");

            manager.start(manager.names());

            assertThat(starts).hasValue(3);
            assertThat(stopped).containsExactly("nodes");
            assertThatThrownBy(() -> manager.stop(List.of("node")))
                    .hasMessage("there is no component 'node'; the components are api, nodes");
        }
    }
}
