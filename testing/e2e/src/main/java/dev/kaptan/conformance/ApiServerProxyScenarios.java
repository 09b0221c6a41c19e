package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Conformance tests for requests to Pods and Services through the API server proxy. */
final class ApiServerProxyScenarios {

    private static final String PREFIX = "[sig-network] Proxy version v1 ";
    private static final String VALID =
            PREFIX + "A set of valid responses are returned for both pod and service ";
    private static final String EACH = "should serve a basic image on each replica";

    private ApiServerProxyScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return Stream.of(
                        ConformanceScenario.of(
                                PREFIX + "should proxy through", ApiServerProxyScenarios::ports),
                        ConformanceScenario.of(VALID + "Proxy [", cluster -> methods(cluster, "/")),
                        ConformanceScenario.of(
                                VALID + "ProxyWithPath",
                                cluster -> methods(cluster, "/some/path?with=query")),
                        ConformanceScenario.of(
                                "ReplicaSet " + EACH,
                                cluster ->
                                        replicas(
                                                cluster,
                                                cluster.of("apps/v1", "replicasets"),
                                                "{matchLabels: {app: web}}")),
                        ConformanceScenario.of(
                                "ReplicationController " + EACH,
                                cluster ->
                                        replicas(
                                                cluster,
                                                cluster.core("replicationcontrollers"),
                                                "{app: web}")))
                .map(ConformanceScenario::isolated)
                .toList();
    }

    /**
     * Creates the Pod {@code web} behind the Service {@code web} and returns their proxy path
     * segments.
     */
    private static List<String> create(ClusterFixture cluster) throws InterruptedException {
        cluster.create(
                cluster.core("services"),
                """
                {metadata: {name: web}, spec: {selector: {app: web}, ports: [
                  {name: first, port: 80, targetPort: 1080}, {name: second, port: 81, targetPort: 1081}]}}
                """);
        PodTraffic.serve(cluster, "web", "web", "tcp/1080", "tcp/1081");
        var paths = new ArrayList<String>();
        for (String scheme : List.of("", "http:")) {
            for (String port : List.of("1080", "1081")) {
                paths.add("pods/%sweb:%s".formatted(scheme, port));
            }
            for (String port : List.of("first", "second", "80", "81")) {
                paths.add("services/%sweb:%s".formatted(scheme, port));
            }
        }
        for (String path : paths) {
            ClusterFixture.await(
                    path + " answers",
                    () -> cluster.get(cluster.core(path) + "/proxy/").code() == 200);
        }
        return paths;
    }

    private static void ports(ClusterFixture cluster) throws InterruptedException {
        for (String path : create(cluster)) {
            JsonNode response = cluster.get(cluster.core(path) + "/proxy/a/b").ok();
            Expect.same("web", response.path("host").asString(), "who answers to " + path);
            Expect.same("/a/b", response.path("path").asString(), "the path behind " + path);
            boolean second = path.matches(".*:(1081|81|second)");
            Expect.same(second ? 1081 : 1080, response.path("port").asInt(), "the port of " + path);
        }
    }

    private static void methods(ClusterFixture cluster, String path) throws InterruptedException {
        create(cluster);
        for (String kind : List.of("pods/web:1080", "services/web:first")) {
            for (String method :
                    List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS")) {
                ApiReply apiReply =
                        cluster.send(
                                method,
                                cluster.core(kind) + "/proxy" + path,
                                ClusterFixture.JSON,
                                "*/*",
                                method.startsWith("P") ? "text" : null);
                Expect.same(200, apiReply.code(), "the code of " + apiReply);
                if (!method.equals("HEAD")) {
                    Expect.same(method, apiReply.body().path("method").asString(), "the method");
                    Expect.same(path, apiReply.body().path("path").asString(), "the path");
                }
            }
        }
    }

    private static void replicas(ClusterFixture cluster, String path, String selector)
            throws InterruptedException {
        cluster.create(
                path,
                """
                {metadata: {name: web}, spec: {replicas: 2, selector: %s,
                  template: {metadata: {labels: {app: web}}, spec: %s}}}
                """
                        .formatted(selector, PodTraffic.spec("", "", "tcp/80")));
        for (JsonNode pod : PodFixtures.awaitRunning(cluster, "web", 2)) {
            String name = PodFixtures.name(pod);
            ClusterFixture.await(
                    name + " answers with its name",
                    () ->
                            cluster.get(PodFixtures.path(cluster, name) + "/proxy/")
                                    .body()
                                    .path("host")
                                    .asString("")
                                    .equals(name));
        }
    }
}
