package dev.kaptan.network.dns;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Responds to DNS queries from the static hosts, then the cluster zone, then the names of Nodes,
 * then the upstream resolver.
 */
final class DnsResponder {

    private static final Logger LOG = LoggerFactory.getLogger(DnsResponder.class);

    private final ClusterZone zone;
    private final ClusterZoneResolver cluster;
    private final Supplier<StaticHosts> hosts;
    private final Supplier<CoreDnsRules> rules;
    private final @Nullable NodeHosts nodes;
    private final UpstreamResolver upstream;

    DnsResponder(
            ClusterZone zone,
            Supplier<StaticHosts> hosts,
            Supplier<CoreDnsRules> rules,
            @Nullable NodeHosts nodes,
            UpstreamResolver upstream) {
        this.rules = rules;
        this.nodes = nodes;
        this.zone = zone;
        this.cluster = new ClusterZoneResolver(zone);
        this.hosts = hosts;
        this.upstream = upstream;
    }

    /** Answers a query. Failures are reported in the response code, not thrown. */
    Message respond(Message query, boolean overTcp) {
        var question = query.getQuestion();
        if (query.getHeader().getOpcode() != Opcode.QUERY) {
            return reply(query, Rcode.NOTIMP);
        }
        if (question == null) {
            return reply(query, Rcode.FORMERR);
        }
        if (question.getDClass() != DClass.IN || isZoneTransfer(question)) {
            return reply(query, Rcode.REFUSED);
        }
        try {
            var response = resolveWithRules(query, overTcp);
            shuffleAddresses(response, Section.ANSWER);
            shuffleAddresses(response, Section.ADDITIONAL);
            return response;
        } catch (RuntimeException e) {
            // The Service cache has not synced yet, or a Service has a name that is invalid in DNS.
            LOG.debug("{} cannot be answered: {}", question.getName(), e.toString());
            return reply(query, Rcode.SERVFAIL);
        }
    }

    /** Returns whether a response stays valid until the cluster or the static hosts change. */
    boolean dependsOnlyOnCluster(Message response) {
        var name = response.getQuestion().getName();
        return response.getHeader().getFlag(Flags.AA)
                && zone.has(name)
                && rules.get().rewrite(name).equals(name)
                && response.getSection(Section.ANSWER).stream()
                        .noneMatch(record -> record.getType() == Type.CNAME);
    }

    private static boolean isZoneTransfer(Record question) {
        return question.getType() == Type.AXFR || question.getType() == Type.IXFR;
    }

    /** Rules apply once, so that none can loop. */
    private Message resolveWithRules(Message query, boolean overTcp) {
        var name = query.getQuestion().getName();
        int type = query.getQuestion().getType();
        var target = rules.get().rewrite(name);
        var templates = rules.get().templates(target);
        var template =
                templates.stream()
                        .filter(each -> each.isFor(type) || each.alias() != null)
                        .findFirst()
                        .orElse(null);
        if (template != null && template.alias() instanceof Name alias) {
            var response = resolveAs(query, alias, alias, overTcp);
            var rest = List.copyOf(response.getSection(Section.ANSWER));
            response.removeAllRecords(Section.ANSWER);
            response.addRecord(
                    new CNAMERecord(name, DClass.IN, DnsRecords.TTL, alias), Section.ANSWER);
            rest.forEach(record -> response.addRecord(record, Section.ANSWER));
            return response;
        }
        if (template != null) {
            return authoritative(
                    query,
                    ResolvedRecords.of(
                            template.addresses().stream()
                                    .filter(record -> record.getType() == type)
                                    .map(record -> record.withName(name))
                                    .toList()));
        }
        // musl takes NXDOMAIN for one type of address to mean that the name has none.
        if (templates.stream().anyMatch(each -> !each.addresses().isEmpty())) {
            return authoritative(query, ResolvedRecords.NO_DATA);
        }
        return target.equals(name)
                ? resolve(query, overTcp)
                : resolveAs(query, target, name, overTcp);
    }

    /** Responds with the records of another name, and gives them an owner. */
    private Message resolveAs(Message query, Name target, Name owner, boolean overTcp) {
        var found = resolve(withQuestion(query, target, query.getQuestion().getType()), overTcp);
        var response = reply(query, found.getRcode());
        IntStream.of(Flags.AA, Flags.RA, Flags.TC)
                .filter(found.getHeader()::getFlag)
                .forEach(response.getHeader()::setFlag);
        found.getSection(Section.ANSWER)
                .forEach(record ->
                        response.addRecord(
                                record.getName().equals(target) ? record.withName(owner) : record,
                                Section.ANSWER));
        return response;
    }

    private Message resolve(Message query, boolean overTcp) {
        var name = query.getQuestion().getName();
        int type = query.getQuestion().getType();
        if (hosts.get().resolve(name, type) instanceof ResolvedRecords host) {
            return authoritative(query, host);
        }
        if (zone.has(name)) {
            var answer =
                    cluster.resolve(
                            name,
                            type,
                            (target, same) -> resolve(withQuestion(query, target, same), overTcp));
            var response = authoritative(query, answer);
            if (answer.records().isEmpty()) {
                response.addRecord(cluster.authority(), Section.AUTHORITY);
            }
            return response;
        }
        if (nodes != null && nodes.resolve(name, type) instanceof ResolvedRecords node) {
            return authoritative(query, node);
        }
        var names = reverse(name, type);
        return names == null ? forward(query, overTcp) : authoritative(query, names);
    }

    /** Returns a query for another name that accepts responses of the same size. */
    private static Message withQuestion(Message query, Name name, int type) {
        var other = Message.newQuery(Record.newRecord(name, type, DClass.IN));
        copyOptions(query, other);
        return other;
    }

    private @Nullable ResolvedRecords reverse(Name name, int type) {
        var address = DnsRecords.addressOfReverse(name);
        if (address != null && type == Type.SOA) {
            return ResolvedRecords.NO_DATA;
        }
        var names = address == null || type != Type.PTR ? List.<Name>of() : zone.namesOf(address);
        return names.isEmpty()
                ? null
                : ResolvedRecords.of(
                        names.stream()
                                .<Record>map(target ->
                                        new PTRRecord(name, DClass.IN, DnsRecords.TTL, target))
                                .toList());
    }

    private Message forward(Message query, boolean overTcp) {
        try {
            var answer = upstream.resolve(query, overTcp);
            answer.getHeader().setID(query.getHeader().getID());
            return answer;
        } catch (IOException e) {
            return reply(query, Rcode.SERVFAIL);
        }
    }

    private static Message authoritative(Message query, ResolvedRecords answer) {
        var response = reply(query, answer.exists() ? Rcode.NOERROR : Rcode.NXDOMAIN);
        response.getHeader().setFlag(Flags.AA);
        if (answer.truncated()) {
            response.getHeader().setFlag(Flags.TC);
        }
        answer.records().forEach(record -> response.addRecord(record, Section.ANSWER));
        answer.additional().forEach(record -> response.addRecord(record, Section.ADDITIONAL));
        return response;
    }

    /**
     * Moves a section's addresses to its end in random order, like CoreDNS' {@code loadbalance}, so
     * that clients that use the first address do not all choose the same server.
     */
    private static void shuffleAddresses(Message response, int section) {
        var records = List.copyOf(response.getSection(section));
        var addresses = new ArrayList<>(records.stream().filter(DnsRecords::isAddress).toList());
        if (addresses.size() > 1) {
            Collections.shuffle(addresses, ThreadLocalRandom.current());
            response.removeAllRecords(section);
            records.stream()
                    .filter(record -> !DnsRecords.isAddress(record))
                    .forEach(record -> response.addRecord(record, section));
            addresses.forEach(record -> response.addRecord(record, section));
        }
    }

    /** Returns a response without records. */
    static Message reply(Message query, int code) {
        var reply = new Message(query.getHeader().getID());
        reply.getHeader().setFlag(Flags.QR);
        for (int flag : new int[] {Flags.RD, Flags.CD}) {
            if (query.getHeader().getFlag(flag)) {
                reply.getHeader().setFlag(flag);
            }
        }
        reply.getHeader().setRcode(code);
        if (query.getQuestion() != null) {
            reply.addRecord(query.getQuestion(), Section.QUESTION);
        }
        copyOptions(query, reply);
        return reply;
    }

    /** Copies the EDNS record without the options that it carries (RFC 6891 section 7). */
    private static void copyOptions(Message from, Message to) {
        if (from.getOPT() instanceof OPTRecord options) {
            to.addRecord(
                    new OPTRecord(
                            options.getPayloadSize(), 0, 0, options.getFlags() & ExtendedFlags.DO),
                    Section.ADDITIONAL);
        }
    }
}
