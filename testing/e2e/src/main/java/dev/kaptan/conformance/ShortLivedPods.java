package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

/** Runs short-lived Pods and reads their output. */
final class ShortLivedPods {

    private ShortLivedPods() {}

    /** Runs a Pod until it succeeds, and returns its container's log. */
    static String of(
            ClusterFixture cluster, String podFields, String containerFields, String command)
            throws InterruptedException {
        create(cluster, podFields, containerFields, command);
        ClusterFixture.await("the Pod has ended", () -> hasEnded(cluster));
        JsonNode pod = cluster.get(PodFixtures.path(cluster, "pod")).ok();
        String log = log(cluster);
        Expect.that(
                pod.at("/status/phase").asString().equals("Succeeded"),
                "a Pod that succeeds",
                log + pod.path("status"));
        return log;
    }

    /**
     * Creates a Pod named {@code pod} that runs the command once.
     *
     * @param podFields extra Pod spec fields in YAML flow style, each followed by a comma
     * @param command a shell command without single quotes
     */
    static void create(
            ClusterFixture cluster, String podFields, String containerFields, String command) {
        PodFixtures.create(
                cluster,
                "pod",
                "pod",
                """
                {restartPolicy: Never, terminationGracePeriodSeconds: 0, %s containers: [
                  {name: main, image: 'nginx:1.27', %s command: [sh, -c, '%s']}]}
                """
                        .formatted(podFields, containerFields, command));
    }

    static String log(ClusterFixture cluster) {
        return cluster.get(PodFixtures.path(cluster, "pod") + "/log?container=main", "*/*").text();
    }

    private static boolean hasEnded(ClusterFixture cluster) {
        String phase =
                cluster.get(PodFixtures.path(cluster, "pod")).ok().at("/status/phase").asString("");
        return phase.equals("Succeeded") || phase.equals("Failed");
    }

    static void contains(String text, String... parts) {
        for (String part : parts) {
            Expect.that(text.contains(part), "an output with " + part, text);
        }
    }
}
