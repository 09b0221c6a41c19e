package dev.kaptan.benchmarks.network;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates Services with one port and two endpoints each. The Pod addresses come from the range
 * reserved for benchmarks (RFC 2544).
 *
 * @param count the number of Services, at most 10,000
 */
record SampleServices(int count) {

    static final String POD_NETWORK = "198.18.0.0/16";
    static final int PORT = 80;
    static final int TARGET_PORT = 8080;
    static final int ENDPOINTS = 2;

    /** The name of the node on which the benchmarked service proxy runs. */
    static final String NODE = "node-1";

    private static final int MAX_COUNT = 10_000;
    private static final int NAMESPACES = 100;

    SampleServices {
        if (count < 1 || count > MAX_COUNT) {
            throw new IllegalArgumentException(
                    "services must be 1 to " + MAX_COUNT + ", is " + count);
        }
    }

    static String address(int number) {
        return address("10.96", number);
    }

    static String endpoint(int number, int index) {
        return address("198.18", number * ENDPOINTS + index);
    }

    private static String address(String network, int number) {
        return network + "." + number / 250 + "." + (number % 250 + 1);
    }

    static String domainName(int number) {
        return "web-" + number + "." + namespace(number) + ".svc.cluster.local";
    }

    private static String namespace(int number) {
        return "team-" + number % NAMESPACES;
    }

    String services() {
        return list(
                IntStream.range(0, count)
                        .mapToObj(SampleServices::service)
                        .collect(Collectors.joining(",")));
    }

    String slices() {
        return list(
                IntStream.range(0, count)
                        .mapToObj(number -> slice(number))
                        .collect(Collectors.joining(",")));
    }

    String namespaces() {
        return list(
                IntStream.range(0, NAMESPACES)
                        .mapToObj(number ->
                                "{\"metadata\":{\"name\":\"%s\"}}".formatted(namespace(number)))
                        .collect(Collectors.joining(",")));
    }

    static String list(String items) {
        return "{\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[" + items + "]}";
    }

    private static String service(int number) {
        return """
        {"metadata":{"namespace":"%1$s","name":"web-%2$d","uid":"s%2$d","resourceVersion":"1",
        "creationTimestamp":"2026-01-01T00:00:00Z"},"spec":{"type":"ClusterIP","clusterIP":"%3$s",
        "clusterIPs":["%3$s"],"ports":[{"name":"http","protocol":"TCP","port":%4$d,
        "targetPort":%5$d}]}}\
        """
                .formatted(namespace(number), number, address(number), PORT, TARGET_PORT);
    }

    /** Returns a Service's EndpointSlice as one line of JSON. */
    private static String slice(int number) {
        return """
        {"metadata":{"namespace":"%1$s","name":"web-%2$d-x","uid":"e%2$d","resourceVersion":"1",\
        "labels":{"kubernetes.io/service-name":"web-%2$d"}},"addressType":"IPv4",\
        "ports":[{"name":"http","protocol":"TCP","port":%3$d}],"endpoints":[%4$s,%5$s]}\
        """
                .formatted(
                        namespace(number),
                        number,
                        TARGET_PORT,
                        ready(endpoint(number, 0), NODE),
                        ready(endpoint(number, 1), "node-2"));
    }

    private static String ready(String address, String node) {
        return """
        {"addresses":["%s"],"nodeName":"%s","conditions":{"ready":true,"serving":true}}\
        """
                .formatted(address, node);
    }
}
