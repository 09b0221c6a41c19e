package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

/** What the commands of short-lived Pods print. */
final class PodOutputs {

    private PodOutputs() {}

    /** The only container's log after its Pod {@code pod} has succeeded. */
    static String of(ClusterFixture cluster, String podFields, String containerFields, String command)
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
     * @param podFields in YAML's flow style, each with a comma at its end
     * @param command of a shell, without single quotes
     */
    static void create(ClusterFixture cluster, String podFields, String containerFields, String command) {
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
        String phase = cluster.get(PodFixtures.path(cluster, "pod")).ok().at("/status/phase").asString("");
        return phase.equals("Succeeded") || phase.equals("Failed");
    }

    static void contains(String text, String... parts) {
        for (String part : parts) {
            Expect.that(text.contains(part), "an output with " + part, text);
        }
    }
}
