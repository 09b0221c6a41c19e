package dev.kaptan.standalone.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.PodIdentity;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

@Timeout(60)
class StoppedNodeCleanerTest {
    private static final int PODS = 40;

    @Test
    void removesItsOwnPodsInParallel() {
        var runtime =
                new InMemoryContainerRuntime(
                        Clock.systemUTC(), spec -> SimulatedBehavior.runsForever());
        var own = IntStream.range(0, PODS).mapToObj(i -> "uid-" + i).collect(Collectors.toSet());
        Stream.concat(own.stream(), Stream.of("foreign"))
                .forEach(uid -> runtime.runSandbox(sandbox(uid)));

        StoppedNodeCleaner.removeAll(stoppingOnlyTogether(runtime), own);

        assertThat(runtime.sandboxes())
                .extracting(each -> each.pod().uid())
                .containsExactly("foreign");
    }

    @ParameterizedTest
    @CsvSource({
        "volumes/pvc-1,true",
        "snapshots/snapshot-1,true",
        "manifests/web.yaml,true",
        "seccomp/strict.json,true",
        "snapshots/.unfinished,false",
        "pods/uid,false"
    })
    void findsTheDataThatNothingWouldRecreate(String entry, boolean isData, @TempDir Path data)
            throws IOException {
        Files.createDirectories(data.resolve("nodes/node-2").resolve(entry));

        assertThat(new StoppedNodeCleaner(data, "node-2").findUserData().isPresent())
                .isEqualTo(isData);
        assertThat(new StoppedNodeCleaner(data, "node-3").findUserData()).isEmpty();
    }

    private static SandboxSpec sandbox(String uid) {
        return new SandboxSpec(
                new PodIdentity("default", uid, uid),
                0,
                null,
                true,
                false,
                false,
                false,
                false,
                List.of(),
                null,
                Map.of(),
                Map.of(),
                null,
                false);
    }

    /** Returns a runtime that stops no sandbox until it has been called for all of them. */
    private static ContainerRuntime stoppingOnlyTogether(ContainerRuntime runtime) {
        var together = new CyclicBarrier(PODS);
        return (ContainerRuntime)
                Proxy.newProxyInstance(
                        ContainerRuntime.class.getClassLoader(),
                        new Class<?>[] {ContainerRuntime.class},
                        (proxy, method, arguments) -> {
                            if (method.getName().equals("stopSandbox")) {
                                together.await(30, TimeUnit.SECONDS);
                            }
                            return method.invoke(runtime, arguments);
                        });
    }
}
