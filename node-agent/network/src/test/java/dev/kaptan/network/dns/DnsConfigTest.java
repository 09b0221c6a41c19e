package dev.kaptan.network.dns;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

class DnsConfigTest {

    private final List<String> problems = new ArrayList<>();

    private DnsConfig parse(Map<String, String> data) {
        return DnsConfig.parse(data, DnsRecords.name("cluster.local"), problems::add);
    }

    @Test
    void theLongestDomainChoosesTheServers() {
        var config =
                parse(
                        Map.of(
                                "stubDomains",
                                        """
                                        {"corp.example": ["192.0.2.1"], "lab.corp.example": ["192.0.2.2:5353", "[::1]:54"]}
                                        """,
                                "upstreamNameservers", "[\"192.0.2.3\"]"));

        assertThat(config.serversFor(DnsRecords.name("a.CORP.example")))
                .containsExactly(new InetSocketAddress("192.0.2.1", 53));
        assertThat(config.serversFor(DnsRecords.name("a.lab.corp.example")))
                .containsExactly(
                        new InetSocketAddress("192.0.2.2", 5353), new InetSocketAddress("::1", 54));
        assertThat(config.serversFor(DnsRecords.name("notcorp.example")))
                .containsExactly(new InetSocketAddress("192.0.2.3", 53));
        assertThat(problems).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    stubDomains         | {                                    | not valid JSON
                    stubDomains         | ["192.0.2.1"]                        | expected a JSON object
                    stubDomains         | {"a.example": []}                    | expected a JSON list
                    stubDomains         | {"a.example": ["ns.example"]}        | not an IP address
                    stubDomains         | {"a.example": ["192.0.2.1:70000"]}   | port out of range
                    stubDomains         | {"a..example": ["192.0.2.1"]}        | not a DNS name
                    stubDomains         | {"svc.cluster.local": ["192.0.2.1"]} | own
                    upstreamNameservers | null                                 | expected a JSON list
                    hosts               | 192.0.2 a.example                    | must be an IP address
                    hosts               | 192.0.2.1                            | followed by names
                    Corefile            | .:53 {}                              | supported keys
                    """)
    void anInvalidPartIsReportedAndIgnored(String key, String value, String problem) {
        var config = parse(Map.of(key, value));
        assertThat(config.hosts()).isEqualTo(parse(Map.of()).hosts());
        assertThat(config.servers().values()).allMatch(List::isEmpty);
        assertThat(problems).singleElement().asString().startsWith(key).contains(problem);
    }

    @ParameterizedTest
    @CsvSource({"stubDomains, {", "upstreamNameservers, [1]"})
    void noNameIsForwardedIfItsServersAreUnknown(String key, String value) {
        assertThat(parse(Map.of(key, value)).serversFor(DnsRecords.name("db.corp.example")))
                .isEmpty();
    }

    @Test
    void anInvalidPartLeavesTheOthersInEffect() {
        var config =
                parse(
                        Map.of(
                                "stubDomains",
                                        "{\"bad.example\": 1, \"good.example\": [\"192.0.2.1\"]}",
                                "hosts", "nonsense\n192.0.2.9 db.example # the database"));

        assertThat(config.serversFor(DnsRecords.name("good.example"))).hasSize(1);
        assertThat(config.serversFor(DnsRecords.name("a.bad.example"))).isEmpty();
        assertThat(config.serversFor(DnsRecords.name("other.example"))).isNull();
        assertThat(config.hosts().resolve(DnsRecords.name("db.example"), Type.A).records())
                .extracting(Record::rdataToString)
                .containsExactly("192.0.2.9");
        assertThat(problems).hasSize(2);
    }
}
