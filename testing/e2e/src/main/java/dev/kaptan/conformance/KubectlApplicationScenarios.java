package dev.kaptan.conformance;

import java.time.OffsetDateTime;
import java.util.List;
import java.util.stream.Collectors;

/** Conformance tests that deploy an application with {@code kubectl} and read container logs. */
final class KubectlApplicationScenarios {

    private static final String PROXY =
            "server { listen 80; location / { proxy_pass http://backend:8080; } }";

    private KubectlApplicationScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                KubectlCommandScenarios.test(
                                "Guestbook application should create",
                                KubectlApplicationScenarios::guestbook)
                        .isolated(),
                KubectlCommandScenarios.test(
                        "Kubectl logs logs should", KubectlApplicationScenarios::logs));
    }

    private static String deployment(String name, int replicas, String podSpec) {
        return """
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: %1$s}, spec: {replicas: %2$d,
          selector: {matchLabels: {app: %1$s}}, template: {metadata: {labels: {app: %1$s}}, spec: %3$s}}}
        """
                .formatted(name, replicas, podSpec);
    }

    private static String service(String name, int port) {
        return "{apiVersion: v1, kind: Service, metadata: {name: %1$s}, spec: {selector: {app: %1$s}, ports: [{port: %2$d}]}}"
                .formatted(name, port);
    }

    /** Runs the guestbook application: two frontends and a backend that stores an entry. */
    private static void guestbook(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        String frontend =
                """
                {terminationGracePeriodSeconds: 0, volumes: [{name: conf, configMap: {name: frontend}}],
                 containers: [{name: main, image: 'nginx:1.27', volumeMounts: [{name: conf, mountPath: /etc/nginx/conf.d}]}]}
                """;
        String configuration =
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: frontend}, data: {default.conf: %s}}"
                        .formatted(JsonTrees.quoted(PROXY));
        String all =
                List.of(
                                service("backend", 8080),
                                deployment("backend", 1, PodTraffic.spec("", "", "tcp/8080")),
                                configuration,
                                service("frontend", 80),
                                deployment("frontend", 2, frontend))
                        .stream()
                        .collect(Collectors.joining("\n---\n"));
        kubectl.runWithInput(all, "create", "-f", "-");
        PodFixtures.awaitRunning(cluster, "backend", 1);
        PodFixtures.awaitRunning(cluster, "frontend", 2);
        String path = cluster.core("services/frontend/proxy/entries");
        ClusterFixture.await(
                "the application takes an entry", () -> cluster.post(path, "text").code() == 200);
        Expect.same("text", cluster.get(path).ok().path("entry").asString(), "the entry");
        kubectl.runWithInput(all, "delete", "--grace-period=0", "--force", "-f", "-");
        for (String app : List.of("backend", "frontend")) {
            ClusterFixture.await(
                    "no Pod is left", () -> PodFixtures.notTerminating(cluster, app).isEmpty());
        }
    }

    private static void logs(ClusterFixture cluster, Kubectl kubectl) throws Exception {
        ShortLivedPods.of(cluster, "", "", "for i in 1 2 3 4 5; do echo line $i; done");
        Expect.same("line 5\n", kubectl.run("logs", "pod", "--tail=1"), "the last line");
        Expect.same("l", kubectl.run("logs", "pod", "--limit-bytes=1"), "the first byte");
        String stamped = kubectl.run("logs", "pod", "--tail=1", "--timestamps");
        Expect.same("line 5", stamped.substring(stamped.indexOf(' ') + 1).strip(), "the text");
        OffsetDateTime.parse(stamped.substring(0, stamped.indexOf(' ')));
        Expect.same(5L, kubectl.run("logs", "pod", "--since=24h").lines().count(), "the lines");
        ClusterFixture.await(
                "no line of the last second",
                () -> runUnchecked(kubectl, "logs", "pod", "--since=1s").isEmpty());
    }

    private static String runUnchecked(Kubectl kubectl, String... arguments) {
        try {
            return kubectl.run(arguments);
        } catch (Exception e) {
            throw new AssertionError("kubectl could not be run", e);
        }
    }
}
