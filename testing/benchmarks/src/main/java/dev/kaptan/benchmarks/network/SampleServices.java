package dev.kaptan.benchmarks.network;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates Services with one port and two endpoints each. The Pod addresses come from the range
 * reserved for benchmarks (RFC 2544).
 *
 * @param count the number of Services, at most 10,000
 * @param families the IP families of each
 */
record SampleServices(int count, List<IpFamily> families) {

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

    /** Returns the counterpart of an IPv4 address in a family. */
    static String in(IpFamily family, String address) {
        return family.select(address, IpAddress.canonical("fd00::" + address));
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
                IntStream.range(0, count).mapToObj(this::service).collect(Collectors.joining(",")));
    }

    String slices() {
        return list(
                IntStream.range(0, count)
                        .boxed()
                        .flatMap(number ->
                                families.stream()
                                        .map(family ->
                                                slice(
                                                        number,
                                                        family,
                                                        1,
                                                        endpoint(number, 0),
                                                        endpoint(number, 1))))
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

    private String service(int number) {
        return """
        {"metadata":{"namespace":"%1$s","name":"web-%2$d","uid":"s%2$d","resourceVersion":"1",
        "creationTimestamp":"2026-01-01T00:00:00Z"},"spec":{"type":"ClusterIP","clusterIP":"%3$s",
        "clusterIPs":[%6$s],"ipFamilies":[%7$s],
        "ports":[{"name":"http","protocol":"TCP","port":%4$d,
        "targetPort":%5$d}]}}\
        """
                .formatted(
                        namespace(number),
                        number,
                        address(number),
                        PORT,
                        TARGET_PORT,
                        quoted(family -> in(family, address(number))),
                        quoted(IpFamily::toString));
    }

    private String quoted(Function<IpFamily, String> value) {
        return families.stream().map(value).collect(Collectors.joining("\",\"", "\"", "\""));
    }

    /** Returns a Service's EndpointSlice as one line of JSON. */
    static String slice(int number, IpFamily family, int version, String local, String remote) {
        return """
        {"apiVersion":"discovery.k8s.io/v1","kind":"EndpointSlice","metadata":{"namespace":"%1$s",\
        "name":"web-%2$d-%6$s","uid":"e%2$d%6$s","resourceVersion":"%7$d",\
        "labels":{"kubernetes.io/service-name":"web-%2$d"}},"addressType":"%6$s",\
        "ports":[{"name":"http","protocol":"TCP","port":%3$d}],"endpoints":[%4$s,%5$s]}\
        """
                .formatted(
                        namespace(number),
                        number,
                        TARGET_PORT,
                        ready(in(family, local), NODE),
                        ready(in(family, remote), "node-2"),
                        family,
                        version);
    }

    private static String ready(String address, String node) {
        return """
        {"addresses":["%s"],"nodeName":"%s","conditions":{"ready":true,"serving":true}}\
        """
                .formatted(address, node);
    }
}
