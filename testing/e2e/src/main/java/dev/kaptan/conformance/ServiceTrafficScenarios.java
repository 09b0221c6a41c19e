package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Conformance tests for traffic from Pods through the Service {@code test}. */
final class ServiceTrafficScenarios {

    private static final String PREFIX = "[sig-network] Services should ";
    private static final String CHANGE = PREFIX + "be able to change the type from ";
    private static final String SWITCH = PREFIX + "be able to switch session affinity for ";
    private static final String AFFINITY = PREFIX + "have session affinity work for ";
    private static final String SLICES = "EndpointSlice should support a Service with multiple ";

    private ServiceTrafficScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return Stream.of(
                        ConformanceScenario.of(
                                PREFIX + "serve a basic endpoint", ServiceTrafficScenarios::pods),
                        ConformanceScenario.of(
                                PREFIX + "serve multiport endpoints",
                                ServiceTrafficScenarios::ports),
                        ConformanceScenario.of(
                                PREFIX + "serve endpoints on same port",
                                ServiceTrafficScenarios::protocols),
                        ConformanceScenario.of(
                                PREFIX + "be able to create a functioning NodePort",
                                ServiceTrafficScenarios::nodePort),
                        ConformanceScenario.of(
                                CHANGE + "ExternalName to ClusterIP",
                                cluster -> fromExternal(cluster, "ClusterIP")),
                        ConformanceScenario.of(
                                CHANGE + "ExternalName to NodePort",
                                cluster -> fromExternal(cluster, "NodePort")),
                        ConformanceScenario.of(
                                CHANGE + "ClusterIP to ExternalName",
                                cluster -> toExternal(cluster, "ClusterIP")),
                        ConformanceScenario.of(
                                CHANGE + "NodePort to ExternalName",
                                cluster -> toExternal(cluster, "NodePort")),
                        ConformanceScenario.of(
                                AFFINITY + "service with type clusterIP",
                                cluster ->
                                        awaitOne(
                                                cluster, createWithAffinity(cluster, "ClusterIP"))),
                        ConformanceScenario.of(
                                AFFINITY + "NodePort",
                                cluster ->
                                        awaitOne(cluster, createWithAffinity(cluster, "NodePort"))),
                        ConformanceScenario.of(
                                SWITCH + "service with type clusterIP",
                                cluster ->
                                        switched(
                                                cluster, createWithAffinity(cluster, "ClusterIP"))),
                        ConformanceScenario.of(
                                SWITCH + "NodePort",
                                cluster ->
                                        switched(cluster, createWithAffinity(cluster, "NodePort"))),
                        ConformanceScenario.of(
                                SLICES + "endpoint IPs", cluster -> slices(cluster, "one", "two")),
                        ConformanceScenario.of(
                                SLICES + "ports", cluster -> slices(cluster, "one", "one")))
                .map(ConformanceScenario::isolated)
                .toList();
    }

    private static String path(ClusterFixture cluster) {
        return cluster.core("services/test");
    }

    private static void create(ClusterFixture cluster, String name, String spec) {
        cluster.create(
                cluster.core("services"),
                "{metadata: {name: %s}, spec: {%s}}".formatted(name, spec));
    }

    private static void pods(ClusterFixture cluster) throws InterruptedException {
        PodTraffic.client(cluster, "");
        create(cluster, "test", "selector: {app: web}, ports: [{port: 80}]");
        EndpointScenarios.await(cluster, Set.of());
        PodTraffic.awaitNoResponse(cluster, "tcp/test/80");
        PodTraffic.serve(cluster, "one", "web", "tcp/80");
        PodTraffic.await(cluster, "tcp/test/80", "one:80");
        PodTraffic.serve(cluster, "two", "web", "tcp/80");
        PodTraffic.await(cluster, "tcp/test/80", "one:80", "two:80");
        cluster.delete(PodFixtures.path(cluster, "one")).ok();
        PodTraffic.await(cluster, "tcp/test/80", "two:80");
        cluster.delete(PodFixtures.path(cluster, "two")).ok();
        EndpointScenarios.await(cluster, Set.of());
        PodTraffic.awaitNoResponse(cluster, "tcp/test/80");
    }

    /** Checks that each Service port reaches only the Pod that exposes its named target port. */
    private static void ports(ClusterFixture cluster) throws InterruptedException {
        PodTraffic.client(cluster, "");
        create(
                cluster,
                "test",
                """
                selector: {app: web}, ports: [{name: a, port: 80, targetPort: first},
                  {name: b, port: 81, targetPort: second}]
                """);
        String port = "ports: [{name: %s, containerPort: %d}],";
        PodTraffic.start(
                cluster,
                "one",
                "web",
                PodTraffic.spec("", port.formatted("first", 100), "tcp/100"));
        PodTraffic.await(cluster, "tcp/test/80", "one:100");
        PodTraffic.awaitNoResponse(cluster, "tcp/test/81");
        PodTraffic.start(
                cluster,
                "two",
                "web",
                PodTraffic.spec("", port.formatted("second", 101), "tcp/101"));
        PodTraffic.await(cluster, "tcp/test/81", "two:101");
        PodTraffic.await(cluster, "tcp/test/80", "one:100");
        cluster.delete(PodFixtures.path(cluster, "one")).ok();
        PodTraffic.awaitNoResponse(cluster, "tcp/test/80");
        PodTraffic.await(cluster, "tcp/test/81", "two:101");
    }

    private static void protocols(ClusterFixture cluster) throws InterruptedException {
        PodTraffic.client(cluster, "");
        PodTraffic.serve(cluster, "one", "web", "tcp/80", "udp/80");
        String tcp = "{\"name\": \"a\", \"port\": 80, \"protocol\": \"TCP\"}";
        String udp = "{\"name\": \"b\", \"port\": 80, \"protocol\": \"UDP\"}";
        create(cluster, "test", "selector: {app: web}, ports: [%s, %s]".formatted(tcp, udp));
        PodTraffic.await(cluster, "tcp/test/80", "one:80");
        PodTraffic.await(cluster, "udp/test/80", "one:80");
        String change = "{\"spec\": {\"ports\": [%s]}}";
        cluster.patch(path(cluster), change.formatted(tcp)).ok();
        PodTraffic.awaitNoResponse(cluster, "udp/test/80");
        PodTraffic.await(cluster, "tcp/test/80", "one:80");
        cluster.patch(path(cluster), change.formatted(udp)).ok();
        PodTraffic.awaitNoResponse(cluster, "tcp/test/80");
        PodTraffic.await(cluster, "udp/test/80", "one:80");
    }

    /**
     * Returns the addresses that reach the Service: its DNS name, its cluster IP and its node port
     * on each node.
     */
    private static List<String> targets(ClusterFixture cluster) {
        JsonNode spec = cluster.get(path(cluster)).ok().path("spec");
        var targets = new ArrayList<String>();
        targets.add("tcp/test/80");
        targets.add("tcp/" + spec.path("clusterIP").asString() + "/80");
        int nodePort = spec.at("/ports/0/nodePort").asInt(0);
        if (nodePort > 0) {
            for (String address : ClusterNodes.addresses(cluster)) {
                targets.add("tcp/" + address + "/" + nodePort);
            }
        }
        return targets;
    }

    private static void awaitEverywhere(ClusterFixture cluster, String... servers)
            throws InterruptedException {
        for (String target : targets(cluster)) {
            PodTraffic.await(cluster, target, servers);
        }
    }

    private static void nodePort(ClusterFixture cluster) throws InterruptedException {
        PodTraffic.client(cluster, "");
        PodTraffic.serve(cluster, "one", "web", "tcp/80");
        PodTraffic.serve(cluster, "two", "web", "tcp/80");
        create(cluster, "test", "type: NodePort, selector: {app: web}, ports: [{port: 80}]");
        awaitEverywhere(cluster, "one:80", "two:80");
    }

    private static void requireNoAddress(ClusterFixture cluster) {
        JsonNode spec = cluster.get(path(cluster)).ok().path("spec");
        Expect.same("", spec.path("clusterIP").asString(""), "the address in " + spec);
        Expect.same(0, spec.at("/ports/0/nodePort").asInt(0), "the port on nodes in " + spec);
    }

    private static void fromExternal(ClusterFixture cluster, String type)
            throws InterruptedException {
        PodTraffic.client(cluster, "");
        PodTraffic.serve(cluster, "one", "web", "tcp/80");
        create(cluster, "test", "type: ExternalName, externalName: foo.example.com");
        requireNoAddress(cluster);
        cluster.patch(
                        path(cluster),
                        """
                        {"spec": {"type": "%s", "externalName": null, "selector": {"app": "web"},
                          "ports": [{"port": 80}]}}
                        """
                                .formatted(type))
                .ok();
        Expect.same(
                type.equals("NodePort"), targets(cluster).size() > 2, "whether nodes have a port");
        awaitEverywhere(cluster, "one:80");
    }

    /** Checks that changing a Service to ExternalName clears its cluster IPs and node ports. */
    private static void toExternal(ClusterFixture cluster, String type)
            throws InterruptedException {
        PodTraffic.client(cluster, "");
        PodTraffic.serve(cluster, "one", "web", "tcp/80");
        PodTraffic.serve(cluster, "two", "other", "tcp/80");
        create(cluster, "other", "selector: {app: other}, ports: [{port: 80}]");
        create(
                cluster,
                "test",
                "type: %s, selector: {app: web}, ports: [{port: 80}]".formatted(type));
        awaitEverywhere(cluster, "one:80");
        String name = "other.%s.svc.cluster.local".formatted(cluster.namespace());
        cluster.update(
                path(cluster),
                service ->
                        service.withObject("/spec")
                                .put("type", "ExternalName")
                                .put("externalName", name));
        requireNoAddress(cluster);
        PodTraffic.await(cluster, "tcp/test/80", "two:80");
    }

    /** Creates three Pods behind a Service with session affinity, and returns its address. */
    private static String createWithAffinity(ClusterFixture cluster, String type)
            throws InterruptedException {
        PodTraffic.client(cluster, "");
        cluster.create(
                cluster.of("apps/v1", "deployments"),
                """
                {metadata: {name: web}, spec: {replicas: 3, selector: {matchLabels: {app: web}},
                  template: {metadata: {labels: {app: web}}, spec: %s}}}
                """
                        .formatted(PodTraffic.spec("", "", "tcp/80")));
        create(
                cluster,
                "test",
                "type: %s, sessionAffinity: ClientIP, selector: {app: web}, ports: [{port: 80}]"
                        .formatted(type));
        PodFixtures.awaitRunning(cluster, "web", 3);
        return targets(cluster).getLast();
    }

    private static void awaitOne(ClusterFixture cluster, String target)
            throws InterruptedException {
        PodTraffic.await(
                cluster,
                target,
                "answers of one Pod alone",
                servers -> servers.size() == 1 && !servers.contains(""));
    }

    private static void switched(ClusterFixture cluster, String target)
            throws InterruptedException {
        awaitOne(cluster, target);
        cluster.patch(path(cluster), "{\"spec\": {\"sessionAffinity\": \"None\"}}").ok();
        PodTraffic.await(
                cluster,
                target,
                "answers of all three Pods",
                servers -> servers.size() == 3 && !servers.contains(""));
        cluster.patch(path(cluster), "{\"spec\": {\"sessionAffinity\": \"ClientIP\"}}").ok();
        awaitOne(cluster, target);
    }

    /** Checks a Service with two manually managed EndpointSlices that use different ports. */
    private static void slices(ClusterFixture cluster, String first, String second)
            throws InterruptedException {
        PodTraffic.client(cluster, "");
        create(cluster, "test", "ports: [{name: http, port: 80}]");
        slice(cluster, PodTraffic.serve(cluster, "one", "web", "tcp/8080", "tcp/8081"), 8080);
        String other =
                first.equals(second)
                        ? cluster.get(PodFixtures.path(cluster, first))
                                .ok()
                                .at("/status/podIP")
                                .asString()
                        : PodTraffic.serve(cluster, second, "web", "tcp/8080", "tcp/8081");
        slice(cluster, other, 8081);
        PodTraffic.await(cluster, "tcp/test/80", first + ":8080", second + ":8081");
    }

    private static void slice(ClusterFixture cluster, String address, int port) {
        cluster.create(
                cluster.of("discovery.k8s.io/v1", "endpointslices"),
                """
                {metadata: {name: test-%1$d, labels: {kubernetes.io/service-name: test}},
                 addressType: IPv4, endpoints: [{addresses: [%2$s]}], ports: [{name: http, port: %1$d}]}
                """
                        .formatted(port, address));
    }
}
