package dev.kaptan.network.dns;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

import java.util.List;
import java.util.TreeSet;

/**
 * Compares the answers for all names of a cluster, and for many missing names, with the
 * specification.
 */
class DnsSpecificationModelTest {

    private static final List<String> TYPES = List.of("A", "AAAA", "SRV", "PTR", "CNAME", "TXT");

    @Test
    void everyAnswerMatchesTheSpecification() throws Exception {
        for (long seed = 0; seed < 200; seed++) {
            var zone = new RandomZone(seed);
            var model = new DnsSpecificationModel(zone.services, zone.pods);
            var dnsResponder =
                    new DnsResponder(
                            new ClusterZone(
                                    "cluster.local", new FakeServices(zone.services, zone.slices)),
                            (question, overTcp) -> DnsResponder.reply(question, Rcode.NXDOMAIN));
            for (var name : questions(model)) {
                // Other reverse lookups are forwarded upstream, as CoreDNS does.
                for (var type : name.endsWith("arpa.") ? List.of("PTR") : TYPES) {
                    var question =
                            Record.newRecord(Name.fromString(name), Type.value(type), DClass.IN);
                    var answer = dnsResponder.answer(Message.newQuery(question), false);
                    var requested = "seed %d: %s %s".formatted(seed, type, name);
                    assertThat(answer.getSection(Section.ANSWER).stream())
                            .as(requested)
                            .extracting(Record::rdataToString)
                            .containsExactlyInAnyOrderElementsOf(model.answer(name, type));
                    assertThat(Rcode.string(answer.getRcode()))
                            .as(requested)
                            .isEqualTo(model.names.containsKey(name) ? "NOERROR" : "NXDOMAIN");
                }
            }
        }
    }

    private static TreeSet<String> questions(DnsSpecificationModel model) {
        var names = new TreeSet<>(model.names.keySet());
        for (var namespace : List.of("default", "shop", "gone")) {
            for (var name : RandomZone.NAMES) {
                var service = "%s.%s.svc.cluster.local.".formatted(name, namespace);
                names.add(service);
                for (var below :
                        List.of(name + "-0", "10-244-0-1", "_http._tcp", "_dns._tcp", "x.y.z")) {
                    names.add(below + "." + service);
                }
            }
        }
        for (int last = 1; last < 40; last++) {
            names.add(last + ".0.244.10.in-addr.arpa.");
            names.add(last + ".0.96.10.in-addr.arpa.");
        }
        return names;
    }
}
