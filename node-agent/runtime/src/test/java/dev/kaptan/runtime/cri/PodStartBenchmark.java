package dev.kaptan.runtime.cri;

import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.NodeUnderTest;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.TestCommands;
import dev.kaptan.runtime.TestServers;
import dev.kaptan.runtime.TestSpecs;
import dev.kaptan.runtime.docker.DockerTestNode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/**
 * Measures how long ten single-container Pods take to start, alternating between the embedded
 * engine and Docker; {@code docs/reference/performance.md} has the command.
 */
final class PodStartBenchmark {

    private static final int PODS = 10;

    private PodStartBenchmark() {}

    public static void main(String[] arguments) throws Exception {
        int rounds = Integer.parseInt(arguments[0]);
        try (var containerd = TestContainerd.create();
                var docker = DockerTestNode.create()) {
            var embedded = new ArrayList<Long>();
            var dockers = new ArrayList<Long>();
            for (int round = 0; round <= rounds; round++) {
                embedded.add(millis(containerd.node("a")));
                dockers.add(millis(docker));
                System.out.printf(
                        "embedded %d ms, docker %d ms%n", embedded.getLast(), dockers.getLast());
            }
            report("embedded", embedded);
            report("docker", dockers);
        }
        System.exit(0);
    }

    private static long millis(NodeUnderTest node) throws Exception {
        try (ContainerRuntime runtime = node.open();
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            runtime.updatePodCidr(List.of(node.podCidr()));
            var starts = new ArrayList<Callable<String>>();
            for (int i = 0; i < PODS; i++) {
                var spec = SandboxSpec.plain(TestSpecs.pod("measured-" + i), 0);
                starts.add(() -> TestServers.start(runtime, spec, TestCommands.FOREVER));
            }
            long begin = System.nanoTime();
            for (var start : threads.invokeAll(starts)) {
                start.get();
            }
            long took = Duration.ofNanos(System.nanoTime() - begin).toMillis();
            remove(runtime);
            return took;
        }
    }

    private static void remove(ContainerRuntime runtime) {
        for (var container : runtime.containers()) {
            runtime.stopContainer(container.id(), Duration.ZERO);
            runtime.removeContainer(container.id());
        }
        for (var sandbox : runtime.sandboxes()) {
            runtime.stopSandbox(sandbox.id());
            runtime.removeSandbox(sandbox.id());
        }
    }

    /** Excludes the first round, which loads classes and images. */
    private static void report(String engine, List<Long> millis) {
        var rounds = millis.subList(1, millis.size());
        long median = rounds.stream().sorted().skip(rounds.size() / 2).findFirst().orElseThrow();
        System.out.printf("%s: %d ms (median of %s)%n", engine, median, rounds);
    }
}
