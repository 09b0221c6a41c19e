package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.TestCommands;
import dev.kaptan.runtime.TestSpecs;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Tests an engine outage and the recovery from it. */
class DockerOutageIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void failsFastDuringAnOutageAndRecoversAfterwards(@TempDir Path directory) throws Exception {
        try (var node = DockerTestNode.create();
                var proxy = new EngineProxy(directory.resolve("s"), DockerTestNode.DOCKER_HOST);
                var runtime = DockerRuntime.of(node.settings(node.name(), proxy.dockerHost()))) {
            List<String> hints = new CopyOnWriteArrayList<>();
            runtime.updatePodCidr(List.of(node.podCidr(0)));
            try (var subscription = runtime.onChange(hints::add)) {
                assertThat(subscription).isNotNull();
                String id = start(runtime);
                Polling.await("hint", TIMEOUT).until(() -> hints.contains(id));
                proxy.kill();
                assertUnavailable(runtime);
                hints.clear();
                proxy.start();
                Polling.await("hint after reconnect", TIMEOUT).until(() -> hints.contains(""));
                assertThat(runtime.container(id).state())
                        .isInstanceOf(ContainerState.Running.class);
                runtime.stopContainer(id, Duration.ZERO);
                Polling.await("hints again", TIMEOUT).until(() -> hints.contains(id));
            }
        }
    }

    private static String start(DockerRuntime runtime) throws IOException {
        var pod = TestSpecs.pod("outage");
        String sandbox = runtime.runSandbox(SandboxSpec.plain(pod, 0));
        var spec = TestSpecs.container(pod, runtime.image(TestSpecs.BUSYBOX), TestCommands.FOREVER);
        String id = runtime.createContainer(sandbox, spec);
        runtime.startContainer(id);
        return id;
    }

    private static void assertUnavailable(DockerRuntime runtime) {
        long before = System.nanoTime();
        assertThatThrownBy(runtime::containers)
                .isInstanceOfSatisfying(
                        ContainerRuntimeException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(Kind.ENGINE_UNAVAILABLE));
        assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(Duration.ofSeconds(10));
    }
}
