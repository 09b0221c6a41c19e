package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Pods that answer requests with what they have seen of them, and requests from within other Pods.
 * A target is written as {@code tcp/web/80} or {@code udp/10.0.0.1/53}.
 */
final class PodTraffic {

    private static final String ANSWER = script("answer.pl");
    private static final String ASK = script("ask.pl");

    /** One of three Pods is left out of so many answers in less than one of a thousand cases. */
    private static final int TIMES = 20;

    private PodTraffic() {}

    private static String script(String name) {
        try (var file = PodTraffic.class.getResourceAsStream(name)) {
            if (file == null) {
                throw new FileNotFoundException(name + " is missing from the class path");
            }
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * A Pod that answers.
     *
     * @param podFields in YAML's flow style, each with a comma at its end; likewise those of its
     *     container
     * @param ports such as {@code tcp/80}
     */
    static String spec(String podFields, String containerFields, String... ports) {
        return """
        {terminationGracePeriodSeconds: 0, %s containers: [{name: main, image: 'nginx:1.27', %s
          command: [perl, -e, %s, %s]}]}
        """
                .formatted(
                        podFields, containerFields, JsonTrees.quoted(ANSWER), String.join(", ", ports));
    }

    /** Starts a Pod that answers, and returns its address. */
    static String serve(ClusterFixture cluster, String name, String app, String... ports)
            throws InterruptedException {
        return start(cluster, name, app, spec("", "", ports));
    }

    /** Starts a Pod, and returns its address. */
    static String start(ClusterFixture cluster, String name, String app, String spec)
            throws InterruptedException {
        PodFixtures.create(cluster, name, app, spec);
        return PodFixtures.await(cluster, name, "is ready", PodFixtures::isReady).at("/status/podIP").asString();
    }

    /** Starts the Pod {@code client}, which only asks. */
    static void client(ClusterFixture cluster, String podFields) throws InterruptedException {
        start(
                cluster,
                "client",
                "client",
                """
                {terminationGracePeriodSeconds: 0, %s containers: [{name: main, image: 'nginx:1.27',
                  command: [sleep, '100000']}]}
                """
                        .formatted(podFields));
    }

    /** The command that sends a request from within a container. */
    static List<String> asking(String target, String path, int times) {
        return List.of("perl", "-e", ASK, target, path, Integer.toString(times));
    }

    /**
     * Who answers some requests of the Pod {@code client}: Pods and their ports, such as {@code
     * web:80}, and an empty text for requests without an answer.
     */
    private static Set<String> answers(ClusterFixture cluster, String target, int times) {
        String[] command = asking(target, "/", times).toArray(String[]::new);
        return PodExec.run(cluster, "client", command)
                .lines()
                .map(line -> server(JsonTrees.tree(line)))
                .collect(Collectors.toSet());
    }

    private static String server(JsonNode answer) {
        return answer.isObject()
                ? answer.path("host").asString() + ":" + answer.path("port").asInt()
                : "";
    }

    /** Waits until all of these answer to the Pod {@code client}, and nobody else. */
    static void await(ClusterFixture cluster, String target, String... servers)
            throws InterruptedException {
        var wanted = Set.of(servers);
        await(cluster, target, "answers of " + wanted, wanted::equals);
    }

    static Set<String> await(
            ClusterFixture cluster, String target, String what, Predicate<Set<String>> condition)
            throws InterruptedException {
        return ClusterFixture.await(
                what + " at " + target, () -> answers(cluster, target, TIMES), condition);
    }

    /** Waits until nobody answers to the Pod {@code client}. */
    static void awaitSilence(ClusterFixture cluster, String target) throws InterruptedException {
        ClusterFixture.await(
                "silence at " + target, () -> answers(cluster, target, 1), Set.of("")::equals);
    }
}
