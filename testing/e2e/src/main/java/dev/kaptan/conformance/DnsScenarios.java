package dev.kaptan.conformance;

import tools.jackson.databind.JsonNode;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Conformance tests for DNS resolution inside Pods. */
final class DnsScenarios {

    private static final String PREFIX = "[sig-network] DNS should ";
    private static final String MEMBER =
            "{hostname: querier, subdomain: headless, " + PodFixtures.SPEC.substring(1);

    private DnsScenarios() {}

    static List<ConformanceScenario> scenarios() {
        return Stream.of(
                        ConformanceScenario.of(
                                PREFIX + "provide DNS for the cluster", DnsScenarios::api),
                        ConformanceScenario.of(
                                PREFIX + "provide /etc/hosts entries", DnsScenarios::hosts),
                        ConformanceScenario.of(
                                PREFIX + "provide DNS for services", DnsScenarios::services),
                        ConformanceScenario.of(
                                PREFIX + "resolve DNS of partial qualified", DnsScenarios::partial),
                        ConformanceScenario.of(
                                PREFIX + "provide DNS for pods for Hostname",
                                cluster -> member(cluster, "querier.headless")),
                        ConformanceScenario.of(
                                PREFIX + "provide DNS for pods for Subdomain",
                                cluster -> member(cluster, "headless")),
                        ConformanceScenario.of(
                                PREFIX + "provide DNS for ExternalName", DnsScenarios::external),
                        ConformanceScenario.of(
                                PREFIX + "support configurable pod DNS", DnsScenarios::configured))
                .map(ConformanceScenario::isolated)
                .toList();
    }

    private static void await(ClusterFixture cluster, String name, Set<String> addresses)
            throws InterruptedException {
        ClusterFixture.await(
                name + " leads to " + addresses,
                () -> addresses(cluster, "client", "getent ahostsv4 " + name),
                addresses::equals);
    }

    private static Set<String> addresses(ClusterFixture cluster, String pod, String command) {
        return PodExec.run(cluster, pod, "sh", "-c", command + " || true")
                .lines()
                .map(line -> line.split("\\s")[0])
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns the fully qualified name in the test's namespace, under the default cluster domain.
     */
    private static String qualifiedName(ClusterFixture cluster, String name) {
        return "%s.%s.svc.cluster.local".formatted(name, cluster.namespace());
    }

    private static void api(ClusterFixture cluster) throws InterruptedException {
        PodTraffic.client(cluster, "");
        String address =
                cluster.get("/api/v1/namespaces/default/services/kubernetes")
                        .ok()
                        .at("/spec/clusterIP")
                        .asString();
        for (String end : List.of("", ".svc", ".svc.cluster.local")) {
            await(cluster, "kubernetes.default" + end, Set.of(address));
        }
    }

    private static void service(ClusterFixture cluster, String name, String spec) {
        cluster.create(
                cluster.core("services"),
                "{metadata: {name: %s}, spec: {selector: {app: web}, ports: [{name: http, port: 80}], %s}}"
                        .formatted(name, spec));
    }

    /** Checks that the Pod's own names resolve through its hosts file. */
    private static void hosts(ClusterFixture cluster) throws InterruptedException {
        service(cluster, "headless", "clusterIP: None");
        Set<String> address = Set.of(PodTraffic.start(cluster, "pod", "web", MEMBER));
        for (String name : List.of("querier", qualifiedName(cluster, "querier.headless"))) {
            Expect.same(
                    address,
                    addresses(cluster, "pod", "getent -s files ahostsv4 " + name),
                    "what the file has for " + name);
        }
    }

    /**
     * Creates two Pods behind a ClusterIP Service and a headless Service, and returns their IPs.
     * Also starts the Pods that send the queries.
     */
    private static Set<String> web(ClusterFixture cluster) throws InterruptedException {
        PodTraffic.client(cluster, "");
        PodFixtures.create(
                cluster,
                "dns",
                "dns",
                """
                {terminationGracePeriodSeconds: 0, containers: [{name: main, image: 'busybox:1.36',
                  command: [sleep, '100000']}]}
                """);
        service(cluster, "test", "");
        service(cluster, "headless", "clusterIP: None");
        var pods = new TreeSet<String>();
        for (String name : List.of("one", "two")) {
            pods.add(PodTraffic.start(cluster, name, "web", PodFixtures.SPEC));
        }
        PodFixtures.await(cluster, "dns", "is ready", PodFixtures::isReady);
        return pods;
    }

    private static Set<String> serviceAddress(ClusterFixture cluster) {
        JsonNode service = cluster.get(cluster.core("services/test")).ok();
        return Set.of(service.at("/spec/clusterIP").asString());
    }

    /** Waits until the DNS response for this record type contains the text. */
    private static void query(ClusterFixture cluster, String type, String name, String expectedText)
            throws InterruptedException {
        ClusterFixture.await(
                "a record %s of %s with %s".formatted(type, name, expectedText),
                () ->
                        PodExec.run(
                                cluster,
                                "dns",
                                "sh",
                                "-c",
                                "nslookup -type=%s %s 2>&1 || true".formatted(type, name)),
                response -> response.contains(expectedText));
    }

    private static void services(ClusterFixture cluster) throws InterruptedException {
        Set<String> pods = web(cluster);
        await(cluster, qualifiedName(cluster, "test"), serviceAddress(cluster));
        await(cluster, qualifiedName(cluster, "headless"), pods);
        for (String name : List.of("test", "headless")) {
            String port = "_http._tcp." + qualifiedName(cluster, name);
            query(cluster, "srv", port, " 80 ");
        }
        List<String> address = List.of(serviceAddress(cluster).iterator().next().split("\\."));
        String reverse = String.join(".", address.reversed()) + ".in-addr.arpa";
        query(cluster, "ptr", reverse, qualifiedName(cluster, "test"));
    }

    private static void partial(ClusterFixture cluster) throws InterruptedException {
        Set<String> pods = web(cluster);
        for (String end :
                List.of("", "." + cluster.namespace(), "." + cluster.namespace() + ".svc")) {
            await(cluster, "test" + end, serviceAddress(cluster));
            await(cluster, "headless" + end, pods);
        }
    }

    private static void member(ClusterFixture cluster, String name) throws InterruptedException {
        PodTraffic.client(cluster, "");
        service(cluster, "headless", "clusterIP: None");
        Set<String> address = Set.of(PodTraffic.start(cluster, "pod", "web", MEMBER));
        await(cluster, qualifiedName(cluster, name), address);
        await(cluster, name, address);
    }

    private static void external(ClusterFixture cluster) throws InterruptedException {
        web(cluster);
        String service = cluster.core("services/external");
        service(cluster, "external", "type: ExternalName, externalName: foo.example.com");
        query(cluster, "cname", qualifiedName(cluster, "external"), "foo.example.com");
        cluster.patch(service, "{\"spec\": {\"externalName\": \"bar.example.com\"}}").ok();
        query(cluster, "cname", qualifiedName(cluster, "external"), "bar.example.com");
        cluster.patch(service, "{\"spec\": {\"type\": \"ClusterIP\", \"externalName\": null}}")
                .ok();
        String address = cluster.get(service).ok().at("/spec/clusterIP").asString();
        await(cluster, "external", Set.of(address));
    }

    private static void configured(ClusterFixture cluster) throws InterruptedException {
        PodTraffic.client(
                cluster,
                """
                dnsPolicy: None, dnsConfig: {nameservers: [192.0.2.1], searches: [resolv.conf.local],
                  options: [{name: ndots, value: '3'}]},
                """);
        ShortLivedPods.contains(
                PodExec.run(cluster, "client", "cat", "/etc/resolv.conf"),
                "nameserver 192.0.2.1",
                "search resolv.conf.local",
                "options ndots:3");
    }
}
