package dev.kaptan.conformance;

import java.util.List;

/** Which command a container runs: its image's, or the one of its Pod. */
final class EntryPoints {

    private static final String PREFIX = "[sig-node] Containers should ";
    private static final String OVERRIDE = PREFIX + "be able to override the image's default ";

    private EntryPoints() {}

    static List<Scenario> scenarios() {
        return List.of(
                Scenario.of(PREFIX + "use the image defaults", EntryPoints::defaults).isolated(),
                Scenario.of(
                        OVERRIDE + "arguments (container cmd)",
                        cluster -> prints(cluster, "args: [echo, arguments]", "arguments")),
                Scenario.of(
                        OVERRIDE + "command (container entrypoint)",
                        cluster -> prints(cluster, "command: [echo]", "")),
                Scenario.of(
                        OVERRIDE + "command and arguments",
                        cluster ->
                                prints(
                                        cluster,
                                        "command: [echo, one], args: [two, three]",
                                        "one two three")));
    }

    private static void defaults(Cluster cluster) throws InterruptedException {
        Pods.create(cluster, "pod", "pod", Pods.SPEC);
        Pods.await(cluster, "pod", "is ready", Pods::isReady);
        Cluster.await(
                "the first process is the image's",
                () -> Files.read(cluster, "/proc/1/cmdline"),
                command -> command.contains("nginx") && command.contains("daemon off;"));
    }

    private static void prints(Cluster cluster, String fields, String expected)
            throws InterruptedException {
        Pods.create(
                cluster,
                "pod",
                "pod",
                "{restartPolicy: Never, containers: [{name: main, image: 'nginx:1.27', %s}]}"
                        .formatted(fields));
        Pods.awaitPhase(cluster, "pod", "Succeeded");
        Expect.same(expected, Outputs.log(cluster).strip(), "the output");
    }
}
