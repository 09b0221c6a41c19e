package dev.kaptan.differential.dns;

import static dev.kaptan.differential.dns.RandomServices.fullName;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.differential.KaptanControlPlane;
import dev.kaptan.network.dns.NodeDnsServer;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends the same queries to Kaptan's DNS server and to CoreDNS, which watch one API server.
 *
 * <p>The packaged CoreDNS is 1.8. Where later releases behave differently, Kaptan follows those,
 * and its unit tests have the expected responses: wildcards, names below an ExternalName, chains of
 * more than eight aliases, and TXT queries for missing names.
 */
@Tag("nightly")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CoreDnsComparisonTest {

    private static final long SEED = Long.getLong("kaptan.seed", 1);
    private static final int NAMESPACES = 6;
    private static final int CHAIN = 8;

    private static final List<Integer> TYPES =
            List.of(
                    Type.A,
                    Type.AAAA,
                    Type.SRV,
                    Type.CNAME,
                    Type.PTR,
                    Type.MX,
                    Type.SOA,
                    Type.ANY,
                    Type.HTTPS);

    private static final String HOSTS =
            "192.0.2.50 static.example.net other.example.net\n2001:db8::50 static.example.net\n";

    /**
     * kubeadm's Corefile without the health and metrics ports, with static hosts and a stub domain.
     * Like kubeadm's, it does not cache cluster names.
     */
    private static final String COREFILE =
            """
            .:PORT {
                bind 127.0.0.1
                errors
                hosts %s {
                    ttl 30
                    fallthrough
                }
                kubernetes cluster.local in-addr.arpa ip6.arpa {
                    endpoint %s
                    pods insecure
                    fallthrough in-addr.arpa ip6.arpa
                    ttl 30
                }
                forward . 127.0.0.1:%d
                cache 30 example.com
                loadbalance
            }
            corp.example:PORT {
                bind 127.0.0.1
                forward . 127.0.0.1:%d
                cache 30
            }
            """;

    private static final String OUTSIDE =
            """
            . 300 SOA ns.example.com. root.example.com. 1 7200 1800 86400 300
            www.example.com. 300 A 192.0.2.1
            www.example.com. 300 AAAA 2001:db8::1
            alias.example.com. 300 CNAME many.example.com.
            many.example.com. 300 A 192.0.2.2
            many.example.com. 300 A 192.0.2.3
            1.2.0.192.in-addr.arpa. 300 PTR www.example.com.
            """;

    private static final String CORPORATE =
            """
            . 300 SOA ns.corp.example. root.corp.example. 1 7200 1800 86400 300
            db.corp.example. 300 A 192.0.2.60
            """;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private KubernetesClient client;
    private RandomServices services;
    private DnsClient kaptan;
    private DnsClient coreDns;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        var server = opened(new KaptanControlPlane(KubernetesRelease.DEFAULT));
        client =
                opened(
                        KubernetesClientFactory.open(
                                new Credentials.Explicit(server.url(), null, null, null, null),
                                "dns"));
        services = new RandomServices(client, SEED);
        createServices();
        int outside = serveZone(directory, "outside", OUTSIDE);
        int corporate = serveZone(directory, "corporate", CORPORATE);
        var hosts = Files.writeString(directory.resolve("hosts"), HOSTS);
        var corefile = COREFILE.formatted(hosts, server.url(), outside, corporate);
        coreDns = new DnsClient(opened(CoreDnsProcess.start(directory, corefile)).port());
        kaptan = new DnsClient(startKaptan(outside, corporate));
        for (var each : List.of(kaptan, coreDns)) {
            for (var name :
                    List.of(fullName("three", "fixed"), "www.example.com.", "db.corp.example.")) {
                Polling.await(name)
                        .ignoreException(UncheckedIOException.class)
                        .until(() -> !each.addresses(name).isEmpty());
            }
        }
    }

    private void createServices() {
        for (int i = 0; i < NAMESPACES; i++) {
            services.createNamespace("random-" + i);
            services.createServices("random-" + i);
        }
        services.createNamespace("empty");
        services.createNamespace("fixed");
        services.createHeadless("fixed", "three", 3);
        services.createHeadless("fixed", "large", 120);
        services.createAlias("fixed", "to-static", "static.example.net");
        services.createAlias("fixed", "to-stub", "db.corp.example");
        services.createAlias("fixed", "ping", fullName("pong", "fixed"));
        services.createAlias("fixed", "pong", fullName("ping", "fixed"));
        for (int i = 0; i < CHAIN; i++) {
            services.createAlias(
                    "fixed",
                    "chain-" + i,
                    fullName(i == 0 ? "three" : "chain-" + (i - 1), "fixed"));
        }
    }

    private int serveZone(Path directory, String name, String zone) throws IOException {
        var file = Files.writeString(directory.resolve(name), zone);
        var corefile = ".:PORT {\nbind 127.0.0.1\nfile %s\n}\n".formatted(file);
        var server = new DnsClient(opened(CoreDnsProcess.start(directory, corefile)).port());
        Polling.await(name)
                .ignoreException(UncheckedIOException.class)
                .until(() -> server.addresses("absent.").isEmpty());
        return server.port();
    }

    private int startKaptan(int outside, int corporate) throws IOException {
        client.resource(
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withNamespace("kube-system")
                                .withName("kube-dns")
                                .endMetadata()
                                .addToData("hosts", HOSTS)
                                .addToData(
                                        "upstreamNameservers",
                                        "[\"127.0.0.1:%d\"]".formatted(outside))
                                .addToData(
                                        "stubDomains",
                                        "{\"corp.example\": [\"127.0.0.1:%d\"]}"
                                                .formatted(corporate))
                                .build())
                .create();
        var informers = opened(new SharedInformers(client, SkippedObjectListener.toLog()));
        var settings =
                new NodeDnsServer.Settings(
                        "cluster.local", "10.244.0.1", "10.244.0.1", Path.of("/dev/null"), null);
        var dns =
                opened(NodeDnsServer.start(informers, () -> informers, settings, (_, _, _) -> {}));
        informers.start();
        return dns.port();
    }

    private <T extends AutoCloseable> T opened(T resource) {
        open.push(resource);
        return resource;
    }

    @AfterAll
    void stop() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    @Test
    void clusterNamesGetTheSameResponses() {
        var names = new ArrayList<>(services.names());
        names.addAll(
                List.of(
                        "cluster.local.",
                        "svc.cluster.local.",
                        "pod.cluster.local.",
                        "a.b.cluster.local.",
                        "THREE.Fixed.SVC.Cluster.Local.",
                        "dns-version.cluster.local."));

        assertSameResponses(names, TYPES);
        assertSameResponses(
                List.of("dns-version.cluster.local.", fullName("three", "fixed")),
                List.of(Type.TXT));
    }

    @Test
    void staticHostsStubDomainsAndExternalNamesGetTheSameResponses() {
        assertSameResponses(
                List.of(
                        "static.example.net.",
                        "OTHER.example.net.",
                        "db.corp.example.",
                        "gone.corp.example.",
                        "www.example.com.",
                        "alias.example.com.",
                        "gone.example.com."),
                List.of(Type.A, Type.AAAA));
        assertSameResponses(
                List.of(
                        "50.2.0.192.in-addr.arpa.",
                        "1.2.0.192.in-addr.arpa.",
                        "2.0.192.in-addr.arpa."),
                List.of(Type.PTR));
    }

    /** Queries Kaptan twice, because the second response may come from its cache. */
    private void assertSameResponses(List<String> names, List<Integer> types) {
        var differences = new ArrayList<String>();
        for (var name : names) {
            for (int type : types) {
                var expected = describe(coreDns.overUdp(name, type, 1232));
                Stream.generate(() -> describe(kaptan.overUdp(name, type, 1232)))
                        .limit(2)
                        .filter(actual -> !actual.equals(expected))
                        .distinct()
                        .forEach(actual ->
                                differences.add(
                                        "%s %s%n  CoreDNS: %s%n  Kaptan:  %s%n"
                                                .formatted(
                                                        Type.string(type),
                                                        name,
                                                        expected,
                                                        actual)));
            }
        }
        assertThat(differences).as("seed " + SEED).isEmpty();
    }

    /** Describes a response without the order of its addresses, which is random. */
    private static String describe(Message response) {
        boolean own =
                response.getQuestion()
                        .getName()
                        .toString()
                        .toLowerCase(Locale.ROOT)
                        .endsWith("cluster.local.");
        return Stream.of(
                        Rcode.string(response.getRcode()),
                        own ? response.getHeader().printFlags() : "",
                        response.getSection(Section.ANSWER).stream().map(Record::getType).toList(),
                        records(response, Section.ANSWER),
                        own ? records(response, Section.AUTHORITY) : "",
                        records(response, Section.ADDITIONAL))
                .map(Object::toString)
                .collect(Collectors.joining(" "))
                .toLowerCase(Locale.ROOT);
    }

    /** Leaves out the TTLs of external names, which count down, and the zone's serial number. */
    private static List<String> records(Message response, int section) {
        return response.getSection(section).stream()
                .map(record -> {
                    var name = record.getName().canonicalize().toString();
                    var data = record.rdataToString();
                    return "%s %s %s"
                            .formatted(
                                    name,
                                    name.endsWith("cluster.local.") && record.getType() != Type.TXT
                                            ? record.getTTL()
                                            : "-",
                                    record.getType() == Type.SOA
                                            ? data.replaceFirst(" \\d+", "")
                                            : data);
                })
                .sorted()
                .toList();
    }

    @Test
    void everyAddressComesFirstSometimes() {
        for (var server : List.of(kaptan, coreDns)) {
            for (var name :
                    List.of(
                            fullName("three", "fixed"),
                            fullName("chain-1", "fixed"),
                            "many.example.com.")) {
                var responses =
                        Stream.generate(() ->
                                        server.addresses(name).stream()
                                                .filter(data -> !data.endsWith("."))
                                                .toList())
                                .limit(100)
                                .toList();

                assertThat(responses.stream().map(List::getFirst).distinct())
                        .as(name)
                        .containsExactlyInAnyOrderElementsOf(responses.getFirst());
            }
        }
    }

    @Test
    void aLargeResponseIsTruncatedToTheClientsSize() throws IOException {
        var name = fullName("large", "fixed");
        for (int size : new int[] {0, 1232, 4096}) {
            var expected = coreDns.overUdp(name, Type.A, size);
            var actual = kaptan.overUdp(name, Type.A, size);

            assertThat(actual.getHeader().getFlag(Flags.TC))
                    .isEqualTo(expected.getHeader().getFlag(Flags.TC));
            assertThat(actual.getSection(Section.ANSWER))
                    .hasSameSizeAs(expected.getSection(Section.ANSWER));
        }
        assertThat(describe(kaptan.overTcp(name, Type.A)))
                .isEqualTo(describe(coreDns.overTcp(name, Type.A)));
    }

    @Test
    void aCachedResponseEndsWithTheChangeThatAffectsIt() {
        var name = fullName("late", "default");
        assertThat(kaptan.addresses(name)).isEmpty();

        services.createHeadless("default", "late", 1);
        Polling.await("the address").until(() -> kaptan.addresses(name).size() == 1);

        client.services().inNamespace("default").withName("late").delete();
        Polling.await("no address").until(() -> kaptan.addresses(name).isEmpty());
    }

    @Test
    void podsFindTheHostByName() {
        assertThat(kaptan.addresses("host.kaptan.internal.")).containsExactly("10.244.0.1");
    }
}
