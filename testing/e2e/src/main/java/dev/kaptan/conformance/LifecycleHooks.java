package dev.kaptan.conformance;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What containers do when they start and before they end. */
final class LifecycleHooks {

    private static final String PREFIX =
            "Container Lifecycle Hook when create a pod with lifecycle hook should execute ";

    private LifecycleHooks() {}

    static List<Scenario> scenarios() {
        return Stream.of(
                        Scenario.of(
                                PREFIX + "poststart exec",
                                cluster -> called(cluster, "postStart", command(cluster))),
                        Scenario.of(
                                PREFIX + "poststart http",
                                cluster -> called(cluster, "postStart", request(cluster))),
                        Scenario.of(
                                PREFIX + "prestop exec",
                                cluster -> called(cluster, "preStop", command(cluster))),
                        Scenario.of(
                                PREFIX + "prestop http",
                                cluster -> called(cluster, "preStop", request(cluster))),
                        Scenario.of(
                                "PreStop should call prestop when killing",
                                cluster -> called(cluster, "preStop", command(cluster))))
                .map(Scenario::isolated)
                .toList();
    }

    /** Starts the Pod that notes what it is asked. */
    private static String server(Cluster cluster) throws InterruptedException {
        return Traffic.serve(cluster, "server", "server", "tcp/8080");
    }

    private static String command(Cluster cluster) throws InterruptedException {
        String target = "tcp/%s/8080".formatted(server(cluster));
        return Traffic.asking(target, "/hook", 1).stream()
                .map(Json::quoted)
                .collect(Collectors.joining(", ", "exec: {command: [", "]}"));
    }

    private static String request(Cluster cluster) throws InterruptedException {
        return "httpGet: {host: %s, port: 8080, path: /hook}".formatted(server(cluster));
    }

    private static String log(Cluster cluster) {
        return cluster.get(Pods.path(cluster, "server") + "/log", "*/*").text();
    }

    private static void called(Cluster cluster, String hook, String handler)
            throws InterruptedException {
        Pods.create(
                cluster,
                "pod",
                "pod",
                """
                {terminationGracePeriodSeconds: 60, containers: [{name: main, image: 'nginx:1.27',
                  lifecycle: {%s: {%s}}}]}
                """
                        .formatted(hook, handler));
        Pods.await(cluster, "pod", "is ready", Pods::isReady);
        if (hook.equals("preStop")) {
            Expect.that(!log(cluster).contains("/hook"), "no call before the end", log(cluster));
            cluster.delete(Pods.path(cluster, "pod")).ok();
        }
        Cluster.await(hook + " has asked the server", () -> log(cluster).contains("GET /hook"));
        if (hook.equals("preStop")) {
            Pods.awaitGone(cluster, "pod");
        }
    }
}
