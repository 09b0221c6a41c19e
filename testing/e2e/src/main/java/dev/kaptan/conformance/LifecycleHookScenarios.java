package dev.kaptan.conformance;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Conformance tests for postStart and preStop hooks. */
final class LifecycleHookScenarios {

    private static final String PREFIX =
            "Container Lifecycle Hook when create a pod with lifecycle hook should execute ";

    private LifecycleHookScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return Stream.of(
                        ConformanceScenario.of(
                                PREFIX + "poststart exec",
                                cluster -> called(cluster, "postStart", command(cluster))),
                        ConformanceScenario.of(
                                PREFIX + "poststart http",
                                cluster -> called(cluster, "postStart", request(cluster))),
                        ConformanceScenario.of(
                                PREFIX + "prestop exec",
                                cluster -> called(cluster, "preStop", command(cluster))),
                        ConformanceScenario.of(
                                PREFIX + "prestop http",
                                cluster -> called(cluster, "preStop", request(cluster))),
                        ConformanceScenario.of(
                                "PreStop should call prestop when killing",
                                cluster -> called(cluster, "preStop", command(cluster))))
                .map(ConformanceScenario::isolated)
                .toList();
    }

    /** Starts a server Pod that logs the requests it receives, and returns its IP. */
    private static String server(ClusterFixture cluster) throws InterruptedException {
        return PodTraffic.serve(cluster, "server", "server", "tcp/8080");
    }

    private static String command(ClusterFixture cluster) throws InterruptedException {
        String target = "tcp/%s/8080".formatted(server(cluster));
        return PodTraffic.requestCommand(target, "/hook", 1).stream()
                .map(JsonTrees::quoted)
                .collect(Collectors.joining(", ", "exec: {command: [", "]}"));
    }

    private static String request(ClusterFixture cluster) throws InterruptedException {
        return "httpGet: {host: %s, port: 8080, path: /hook}".formatted(server(cluster));
    }

    private static String log(ClusterFixture cluster) {
        return cluster.get(PodFixtures.path(cluster, "server") + "/log", "*/*").text();
    }

    private static void called(ClusterFixture cluster, String hook, String handler)
            throws InterruptedException {
        PodFixtures.create(
                cluster,
                "pod",
                "pod",
                """
                {terminationGracePeriodSeconds: 60, containers: [{name: main, image: 'nginx:1.27',
                  lifecycle: {%s: {%s}}}]}
                """
                        .formatted(hook, handler));
        PodFixtures.await(cluster, "pod", "is ready", PodFixtures::isReady);
        if (hook.equals("preStop")) {
            Expect.that(!log(cluster).contains("/hook"), "no call before the end", log(cluster));
            cluster.delete(PodFixtures.path(cluster, "pod")).ok();
        }
        ClusterFixture.await(
                hook + " has asked the server", () -> log(cluster).contains("GET /hook"));
        if (hook.equals("preStop")) {
            PodFixtures.awaitDeleted(cluster, "pod");
        }
    }
}
