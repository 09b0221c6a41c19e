package dev.kaptan.conformance;

import java.util.List;

/** Conformance tests for overriding an image's default command and arguments. */
final class ContainerCommandScenarios {

    private static final String PREFIX = "[sig-node] Containers should ";
    private static final String OVERRIDE = PREFIX + "be able to override the image's default ";

    private ContainerCommandScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                                PREFIX + "use the image defaults",
                                ContainerCommandScenarios::defaults)
                        .isolated(),
                ConformanceScenario.of(
                        OVERRIDE + "arguments (container cmd)",
                        cluster -> expectOutput(cluster, "args: [echo, arguments]", "arguments")),
                ConformanceScenario.of(
                        OVERRIDE + "command (container entrypoint)",
                        cluster -> expectOutput(cluster, "command: [echo]", "")),
                ConformanceScenario.of(
                        OVERRIDE + "command and arguments",
                        cluster ->
                                expectOutput(
                                        cluster,
                                        "command: [echo, one], args: [two, three]",
                                        "one two three")));
    }

    private static void defaults(ClusterFixture cluster) throws InterruptedException {
        PodFixtures.create(cluster, "pod", "pod", PodFixtures.SPEC);
        PodFixtures.await(cluster, "pod", "is ready", PodFixtures::isReady);
        ClusterFixture.await(
                "the first process is the image's",
                () -> PodFileReader.read(cluster, "/proc/1/cmdline"),
                command -> command.contains("nginx") && command.contains("daemon off;"));
    }

    private static void expectOutput(ClusterFixture cluster, String fields, String expected)
            throws InterruptedException {
        PodFixtures.create(
                cluster,
                "pod",
                "pod",
                "{restartPolicy: Never, containers: [{name: main, image: 'nginx:1.27', %s}]}"
                        .formatted(fields));
        PodFixtures.awaitPhase(cluster, "pod", "Succeeded");
        Expect.same(expected, ShortLivedPods.log(cluster).strip(), "the output");
    }
}
