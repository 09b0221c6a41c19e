package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Conformance tests for the Endpoints and EndpointSlices that controllers write. */
final class EndpointScenarios {

    private EndpointScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return List.of(
                ConformanceScenario.of(
                        "EndpointSlice should create Endpoints and EndpointSlices for Pods",
                        EndpointScenarios::follow),
                ConformanceScenario.of(
                        "EndpointsController should create Endpoints for Pods matching a Service",
                        EndpointScenarios::follow),
                ConformanceScenario.of(
                        "EndpointSlice should create and delete EndpointSlices for a Service",
                        EndpointScenarios::empty),
                ConformanceScenario.of(
                        "EndpointsController should create and delete Endpoints for a Service",
                        EndpointScenarios::empty),
                ConformanceScenario.of(
                        "EndpointSliceMirroring should mirror", EndpointScenarios::mirrored));
    }

    private static String slicesPath(ClusterFixture cluster) {
        return cluster.of("discovery.k8s.io/v1", "endpointslices")
                + "?labelSelector=kubernetes.io%2Fservice-name%3Dtest";
    }

    private static List<JsonNode> slices(ClusterFixture cluster) {
        return JsonTrees.items(cluster.get(slicesPath(cluster)).ok().path("items"));
    }

    /** Returns the addresses and ports in the EndpointSlices of the Service {@code test}. */
    static Set<String> sliceAddresses(ClusterFixture cluster) {
        var found = new TreeSet<String>();
        for (JsonNode slice : slices(cluster)) {
            for (JsonNode endpoint : slice.path("endpoints")) {
                for (JsonNode port : slice.path("ports")) {
                    found.add(
                            endpoint.at("/addresses/0").asString()
                                    + ":"
                                    + port.path("port").asInt());
                }
            }
        }
        return found;
    }

    /** Returns the addresses and ports in the Endpoints object {@code test}. */
    static Set<String> endpointsAddresses(ClusterFixture cluster) {
        var found = new TreeSet<String>();
        for (JsonNode subset : cluster.get(cluster.core("endpoints/test")).body().path("subsets")) {
            for (JsonNode address : subset.path("addresses")) {
                for (JsonNode port : subset.path("ports")) {
                    found.add(address.path("ip").asString() + ":" + port.path("port").asInt());
                }
            }
        }
        return found;
    }

    static void await(ClusterFixture cluster, Set<String> desired) throws InterruptedException {
        ClusterFixture.await(
                "the endpoints " + desired,
                () ->
                        sliceAddresses(cluster).equals(desired)
                                && endpointsAddresses(cluster).equals(desired));
    }

    private static void service(ClusterFixture cluster, String ports) {
        cluster.create(
                cluster.core("services"),
                "{metadata: {name: test}, spec: {selector: {app: web}, ports: [%s]}}"
                        .formatted(ports));
    }

    private static void follow(ClusterFixture cluster) throws InterruptedException {
        service(
                cluster,
                "{name: a, port: 80, targetPort: main}, {name: b, port: 81, targetPort: 3001}");
        var desired = new TreeSet<String>();
        for (int port : List.of(3000, 3002)) {
            String name = "pod-" + port;
            PodFixtures.create(
                    cluster,
                    name,
                    "web",
                    """
                    {terminationGracePeriodSeconds: 0, containers: [{name: main, image: 'nginx:1.27',
                      ports: [{name: main, containerPort: %d}]}]}
                    """
                            .formatted(port));
            String address =
                    PodFixtures.await(cluster, name, "is ready", PodFixtures::isReady)
                            .at("/status/podIP")
                            .asString();
            desired.add(address + ":" + port);
            desired.add(address + ":3001");
        }
        await(cluster, desired);
        for (JsonNode slice : slices(cluster)) {
            Expect.same(
                    "test", slice.at("/metadata/ownerReferences/0/name").asString(), "the owner");
        }
        cluster.delete(PodFixtures.path(cluster, "pod-3000")).ok();
        String left =
                cluster.get(PodFixtures.path(cluster, "pod-3002"))
                        .ok()
                        .at("/status/podIP")
                        .asString();
        await(cluster, Set.of(left + ":3002", left + ":3001"));
    }

    private static void empty(ClusterFixture cluster) throws InterruptedException {
        service(cluster, "{port: 80}");
        ClusterFixture.await(
                "an empty EndpointSlice and empty Endpoints",
                () ->
                        slices(cluster).size() == 1
                                && cluster.get(cluster.core("endpoints/test")).code() == 200);
        Expect.same(Set.of(), sliceAddresses(cluster), "the endpoints");
        Expect.same(Set.of(), endpointsAddresses(cluster), "the endpoints");
        cluster.delete(cluster.core("services/test")).ok();
        ClusterFixture.await(
                "both are gone",
                () ->
                        slices(cluster).isEmpty()
                                && cluster.get(cluster.core("endpoints/test")).code() == 404);
    }

    private static void mirrored(ClusterFixture cluster) throws InterruptedException {
        cluster.create(
                cluster.core("services"), "{metadata: {name: test}, spec: {ports: [{port: 80}]}}");
        cluster.create(
                cluster.core("endpoints"),
                "{metadata: {name: test}, subsets: [{addresses: [{ip: 10.1.2.3}], ports: [{port:"
                        + " 80}]}]}");
        await(cluster, Set.of("10.1.2.3:80"));
        Expect.same(
                "endpointslicemirroring-controller.k8s.io",
                slices(cluster)
                        .getFirst()
                        .at("/metadata/labels/endpointslice.kubernetes.io~1managed-by")
                        .asString(),
                "the manager of the slice");
        cluster.patch(
                        cluster.core("endpoints/test"),
                        """
                        {"subsets": [{"addresses": [{"ip": "10.2.3.4"}], "ports": [{"port": 8080}]}]}
                        """)
                .ok();
        await(cluster, Set.of("10.2.3.4:8080"));
        cluster.delete(cluster.core("endpoints/test")).ok();
        ClusterFixture.await("the slices are gone", () -> slices(cluster).isEmpty());
    }
}
