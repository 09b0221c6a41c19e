package dev.kaptan.network.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Queries as containers send them, compared with CoreDNS' responses for the same Services. */
class DnsResponderTest {

    private final FakeServices services =
            new FakeServices(
                    List.of(
                            service("web", "10.96.0.20", "http", 80),
                            service("db", "None", "sql", 5432),
                            service("idle", "None", "sql", 5432),
                            dualStack(service("both", "10.96.0.21", "http", 80), "fd00::21"),
                            external("mirror", "www.example.com"),
                            external("first", "second.default.svc.cluster.local"),
                            external("second", "web.default.svc.cluster.local"),
                            external("literal", "192.0.2.7"),
                            external("ring", "ring.default.svc.cluster.local")),
                    List.of(slice("db", "db-0", "10.244.0.5"), slice("db", null, "10.244.0.6")));

    private final CoreDnsRules rules = new CoreDnsRules();
    private final DnsResponder dnsResponder =
            new DnsResponder(
                    new ClusterZone("cluster.local", services),
                    () -> StaticHosts.NONE,
                    () -> rules,
                    null,
                    this::upstream);

    private Message upstream(Message question, boolean overTcp) throws IOException {
        var name = question.getQuestion().getName();
        if (name.toString().startsWith("dead")) {
            throw new IOException("nobody answers");
        }
        var answer = DnsResponder.reply(question, Rcode.NOERROR);
        answer.addRecord(
                new ARecord(name, DClass.IN, 60, InetAddress.getByName("192.0.2.1")),
                Section.ANSWER);
        return answer;
    }

    private static Service service(String name, String address, String port, int number) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withClusterIP(address)
                .addNewPort()
                .withName(port)
                .withProtocol("TCP")
                .withPort(number)
                .endPort()
                .endSpec()
                .build();
    }

    private static Service dualStack(Service service, String second) {
        service.getSpec().setClusterIPs(List.of(service.getSpec().getClusterIP(), second));
        return service;
    }

    private static Service external(String name, String target) {
        var service = service(name, null, "none", 1);
        service.getSpec().setType("ExternalName");
        service.getSpec().setExternalName(target);
        return service;
    }

    private static EndpointSlice slice(String service, String host, String address) {
        return new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .addToLabels("kubernetes.io/service-name", service)
                .endMetadata()
                .withAddressType("IPv4")
                .addNewEndpoint()
                .withAddresses(address)
                .withHostname(host)
                .endEndpoint()
                .addNewPort()
                .withName("sql")
                .withProtocol("TCP")
                .withPort(5432)
                .endPort()
                .build();
    }

    private Message query(String name, int type) throws IOException {
        var query = Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN));
        return new Message(dnsResponder.respond(query, false).toWire());
    }

    @ParameterizedTest
    @CsvSource({
        "web.default.svc.cluster.local., A, NOERROR, 10.96.0.20",
        "WEB.Default.svc.CLUSTER.local., A, NOERROR, 10.96.0.20",
        "web.default.svc.cluster.local., AAAA, NOERROR, ",
        "both.default.svc.cluster.local., A, NOERROR, 10.96.0.21",
        "both.default.svc.cluster.local., AAAA, NOERROR, fd00:0:0:0:0:0:0:21",
        "both.default.svc.cluster.local., SRV, NOERROR, 0 50 80 both.default.svc.cluster.local.",
        "web.default.svc.cluster.local., SRV, NOERROR, 0 100 80 web.default.svc.cluster.local.",
        "_http._tcp.web.default.svc.cluster.local., SRV, NOERROR, 0 100 80"
                + " web.default.svc.cluster.local.",
        "_http._udp.web.default.svc.cluster.local., SRV, NXDOMAIN, ",
        "_https._tcp.web.default.svc.cluster.local., SRV, NXDOMAIN, ",
        "gone.default.svc.cluster.local., A, NXDOMAIN, ",
        "web.other.svc.cluster.local., A, NXDOMAIN, ",
        "x.web.default.svc.cluster.local., A, NXDOMAIN, ",
        "default.svc.cluster.local., A, NOERROR, ",
        "other.svc.cluster.local., A, NXDOMAIN, ",
        "svc.cluster.local., A, NOERROR, ",
        "cluster.local., A, NOERROR, ",
        "www.example.com.cluster.local., A, NXDOMAIN, ",
        "db.default.svc.cluster.local., A, NOERROR, 10.244.0.5|10.244.0.6",
        "db-0.db.default.svc.cluster.local., A, NOERROR, 10.244.0.5",
        "10-244-0-6.db.default.svc.cluster.local., A, NOERROR, 10.244.0.6",
        "_sql._tcp.db.default.svc.cluster.local., SRV, NOERROR, 0 50 5432"
                + " db-0.db.default.svc.cluster.local.|0 50 5432"
                + " 10-244-0-6.db.default.svc.cluster.local.",
        "idle.default.svc.cluster.local., A, NXDOMAIN, ",
        "10-244-0-9.default.pod.cluster.local., A, NOERROR, 10.244.0.9",
        "10-244-0-999.default.pod.cluster.local., A, NXDOMAIN, ",
        "mirror.default.svc.cluster.local., A, NOERROR, www.example.com.|192.0.2.1",
        "ring.default.svc.cluster.local., A, NOERROR, ",
        "first.default.svc.cluster.local., A, NOERROR,"
                + " second.default.svc.cluster.local.|web.default.svc.cluster.local.|10.96.0.20",
        "x.first.default.svc.cluster.local., A, NXDOMAIN, ",
        "literal.default.svc.cluster.local., A, NXDOMAIN, ",
        "*.default.svc.cluster.local., A, NXDOMAIN, ",
        "gone.default.svc.cluster.local., TXT, NXDOMAIN, ",
        "web.default.svc.cluster.local., TXT, NOERROR, ",
        "cluster.local., NS, NOERROR, kube-dns.kube-system.svc.cluster.local.",
        "20.0.96.10.in-addr.arpa., PTR, NOERROR, web.default.svc.cluster.local.",
        "5.0.244.10.in-addr.arpa., PTR, NOERROR, db-0.db.default.svc.cluster.local.",
        "www.example.com., A, NOERROR, 192.0.2.1",
        "dead.example.com., A, SERVFAIL, "
    })
    void answersLikeCoreDns(String name, String type, String code, String data) throws IOException {
        var answer = query(name, Type.value(type));

        assertThat(Rcode.string(answer.getRcode())).isEqualTo(code);
        assertThat(answer.getSection(Section.ANSWER).stream().map(Record::rdataToString))
                .containsExactlyInAnyOrder(data == null ? new String[0] : data.split("\\|"));
    }

    @Test
    void aMissingNameIsCacheableForSeconds() throws IOException {
        for (var missing : List.of("gone.default", "web.default")) {
            var answer = query(missing + ".svc.cluster.local.", Type.AAAA);
            assertThat(answer.getSection(Section.AUTHORITY))
                    .singleElement()
                    .satisfies(soa -> assertThat(soa.getTTL()).isEqualTo(30));
        }
    }

    @Test
    void rejectsMessagesThatAreNotQueries() {
        var update = new Message(7);
        update.getHeader().setOpcode(Opcode.UPDATE);
        assertThat(dnsResponder.respond(update, false).getRcode()).isEqualTo(Rcode.NOTIMP);
        assertThat(dnsResponder.respond(new Message(7), false).getRcode()).isEqualTo(Rcode.FORMERR);
    }

    @Test
    void truncatesALongAnswerToTheDatagramSize() throws IOException {
        services.add(
                IntStream.range(0, 200)
                        .mapToObj(i -> slice("db", "db-" + (i + 1), "10.244.1." + i))
                        .collect(Collectors.toList()));
        var whole = query("db.default.svc.cluster.local.", Type.A);
        assertThat(whole.getSection(Section.ANSWER)).hasSize(202);

        var cut = DnsMessageWriter.truncateToFit(whole, 512);

        assertThat(cut).hasSizeBetween(480, 512);
        assertThat(new Message(cut).getHeader().getFlag(Flags.TC)).isTrue();
        assertThat(new Message(cut).getSection(Section.ANSWER)).hasSizeGreaterThan(20);
    }

    @Test
    void aPodsHostnameIsTheFirstNameOfItsAddress() throws IOException {
        services.add(List.of(slice("web", null, "10.244.0.5")));

        assertThat(query("5.0.244.10.in-addr.arpa.", Type.PTR).getSection(Section.ANSWER))
                .extracting(Record::rdataToString)
                .containsExactly(
                        "db-0.db.default.svc.cluster.local.",
                        "10-244-0-5.web.default.svc.cluster.local.");
    }

    @Test
    void followsUpToElevenAliases() {
        var chain =
                IntStream.rangeClosed(0, 12)
                        .mapToObj(i ->
                                i == 0
                                        ? service("c0", "10.96.0.1", "http", 80)
                                        : external(
                                                "c" + i,
                                                "c%d.default.svc.cluster.local".formatted(i - 1)))
                        .toList();
        var resolver =
                new ClusterZoneResolver(
                        new ClusterZone("cluster.local", new FakeServices(chain, List.of())));

        assertThat(
                        Stream.of("c11", "c12")
                                .map(name -> DnsRecords.name(name + ".default.svc.cluster.local"))
                                .map(name -> resolver.resolve(name, Type.A, null).records().size()))
                .containsExactly(12, 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    rewrite name app.test web.default.svc.cluster.local | App.test. | A | 10.96.0.20
                    rewrite name app.test web.default.svc.cluster.local | app.test. | AAAA | ''
                    rewrite name app.test web.default.svc.cluster.local | myapp.test. | A | 192.0.2.1
                    rewrite name suffix .test .default.svc.cluster.local | web.test. | A | 10.96.0.20
                    rewrite stop {;name regex (.*)\\.test {1}.default.svc.cluster.local;answer auto;} | web.test. | A | 10.96.0.20
                    template IN A test {;answer "{{ .Name }} 60 IN A 192.0.2.9";} | a.b.test. | A | 192.0.2.9
                    template IN A test {;answer "{{ .Name }} 60 IN A 192.0.2.9";} | a.b.test. | AAAA | ''
                    template IN A test {;match ^x;answer "{{ .Name }} 60 IN A 192.0.2.9";} | a.test. | A | 192.0.2.1
                    template IN ANY test {;answer "{{ .Name }} IN CNAME web.default.svc.cluster.local";} | a.test. | A | web.default.svc.cluster.local. 10.96.0.20
                    """)
    void followsTheRulesThatAProjectHasForCoreDns(
            String rule, String name, String type, String data) throws IOException {
        rules.read(Map.of("a.override", rule.replace(';', '\n')), Assertions::fail);

        var response = query(name, Type.value(type));

        assertThat(response.getRcode()).isEqualTo(Rcode.NOERROR);
        assertThat(
                        response.getSection(Section.ANSWER).stream()
                                .map(Record::rdataToString)
                                .collect(Collectors.joining(" ")))
                .isEqualTo(data);
        response.getSection(Section.ANSWER).stream()
                .limit(1)
                .forEach(first -> assertThat(first.getName()).isEqualTo(DnsRecords.name(name)));
    }

    @Test
    void warnsOnlyOfWhatItCannotDoInACorefile() {
        var problems = new ArrayList<String>();

        rules.read(
                Map.of(
                        "Corefile",
                        """
                        .:53 {
                            errors
                            kubernetes cluster.local in-addr.arpa {
                                pods insecure
                            }
                            hosts {
                                192.0.2.9 *.apps.test # all of them
                                fallthrough
                            }
                            forward . /etc/resolv.conf
                            rewrite type A AAAA
                        }
                        corp.test {
                            forward . 192.0.2.53
                        }
                        """,
                        "open.server",
                        "a.test {"),
                problems::add);

        assertThat(problems)
                .map(each -> each.replaceFirst(":.*", ""))
                .containsExactly("rewrite type A AAAA", "forward . 192.0.2.53", "open.server");
        var hosts = StaticHosts.parse(rules.hosts(), Assertions::fail);
        assertThat(hosts.resolve(DnsRecords.name("a.b.apps.test"), Type.A).records()).hasSize(1);
        assertThat(hosts.resolve(DnsRecords.name("apps.test"), Type.A)).isNull();
    }
}
