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
 * Starts echo server Pods and sends requests to them from other Pods. A target is written as {@code
 * tcp/web/80} or {@code udp/10.0.0.1/53}.
 */
final class PodTraffic {

    private static final String SERVER_SCRIPT = script("answer.pl");
    private static final String CLIENT_SCRIPT = script("ask.pl");

    /**
     * The number of requests per check. The chance that one of three Pods gets none is below 0.1%.
     */
    private static final int REQUEST_COUNT = 20;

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
     * Returns the spec of an echo server Pod.
     *
     * @param podFields extra Pod spec fields in YAML flow style, each followed by a comma
     * @param containerFields extra container fields, in the same form
     * @param ports the ports to serve, such as {@code tcp/80}
     */
    static String spec(String podFields, String containerFields, String... ports) {
        return """
        {terminationGracePeriodSeconds: 0, %s containers: [{name: main, image: 'nginx:1.27', %s
          command: [perl, -e, %s, %s]}]}
        """
                .formatted(
                        podFields,
                        containerFields,
                        JsonTrees.quoted(SERVER_SCRIPT),
                        String.join(", ", ports));
    }

    /** Starts an echo server Pod and returns its IP. */
    static String serve(ClusterFixture cluster, String name, String app, String... ports)
            throws InterruptedException {
        return start(cluster, name, app, spec("", "", ports));
    }

    /** Starts a Pod and returns its IP. */
    static String start(ClusterFixture cluster, String name, String app, String spec)
            throws InterruptedException {
        PodFixtures.create(cluster, name, app, spec);
        return PodFixtures.await(cluster, name, "is ready", PodFixtures::isReady)
                .at("/status/podIP")
                .asString();
    }

    /** Starts the Pod {@code client}, which only sends requests. */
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

    /** Returns the command that sends requests from inside a container. */
    static List<String> requestCommand(String target, String path, int times) {
        return List.of("perl", "-e", CLIENT_SCRIPT, target, path, Integer.toString(times));
    }

    /**
     * Sends requests from the client Pod and returns the Pods and ports that responded, such as
     * {@code web:80}. An empty string stands for an unanswered request.
     */
    private static Set<String> responders(ClusterFixture cluster, String target, int times) {
        String[] command = requestCommand(target, "/", times).toArray(String[]::new);
        return PodExec.run(cluster, "client", command)
                .lines()
                .map(line -> server(JsonTrees.tree(line)))
                .collect(Collectors.toSet());
    }

    private static String server(JsonNode response) {
        return response.isObject()
                ? response.path("host").asString() + ":" + response.path("port").asInt()
                : "";
    }

    /**
     * Waits until the client Pod's requests to the target are answered by exactly these servers.
     */
    static void await(ClusterFixture cluster, String target, String... servers)
            throws InterruptedException {
        var desired = Set.of(servers);
        await(cluster, target, "answers of " + desired, desired::equals);
    }

    static Set<String> await(
            ClusterFixture cluster, String target, String what, Predicate<Set<String>> condition)
            throws InterruptedException {
        return ClusterFixture.await(
                what + " at " + target,
                () -> responders(cluster, target, REQUEST_COUNT),
                condition);
    }

    /** Waits until the client Pod's requests to the target go unanswered. */
    static void awaitNoResponse(ClusterFixture cluster, String target) throws InterruptedException {
        ClusterFixture.await(
                "silence at " + target, () -> responders(cluster, target, 1), Set.of("")::equals);
    }
}
