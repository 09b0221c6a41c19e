package dev.kaptan.network.dns;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

import java.io.IOException;
import java.util.List;

/**
 * Answers DNS queries: cluster names from the cluster zone, and all others from the upstream
 * resolver.
 */
final class DnsResponder {

    private static final Logger LOG = LoggerFactory.getLogger(DnsResponder.class);

    private static final Name REVERSE = Name.fromConstantString("in-addr.arpa.");

    private final ClusterZone zone;
    private final UpstreamResolver upstream;

    DnsResponder(ClusterZone zone, UpstreamResolver upstream) {
        this.zone = zone;
        this.upstream = upstream;
    }

    /** Answers a query. Failures are reported in the response code, not thrown. */
    Message answer(Message query, boolean overTcp) {
        var question = query.getQuestion();
        if (query.getHeader().getOpcode() != Opcode.QUERY) {
            return reply(query, Rcode.NOTIMP);
        }
        if (question == null || question.getDClass() != DClass.IN) {
            return reply(query, question == null ? Rcode.FORMERR : Rcode.REFUSED);
        }
        try {
            return resolve(query, question, overTcp);
        } catch (RuntimeException e) {
            // The Service cache has not synced yet, or a Service has a name that is invalid in DNS.
            LOG.debug("{} cannot be answered: {}", question.getName(), e.toString());
            return reply(query, Rcode.SERVFAIL);
        }
    }

    private Message resolve(Message query, Record question, boolean overTcp) {
        if (zone.has(question.getName())) {
            return answerFromZone(query, zone.records(question.getName()), overTcp);
        }
        var names = reverse(question);
        return names.isEmpty() ? forward(query, overTcp) : answerFromZone(query, names, overTcp);
    }

    private List<Record> reverse(Record question) {
        if (question.getType() != Type.PTR || !question.getName().subdomain(REVERSE)) {
            return List.of();
        }
        try {
            var address = ReverseMap.fromName(question.getName()).getHostAddress();
            return zone.ptrRecords(question.getName(), address);
        } catch (IOException | IllegalArgumentException e) {
            return List.of(); // a partial address, which no Service has
        }
    }

    private Message answerFromZone(Message query, @Nullable List<Record> records, boolean overTcp) {
        var question = query.getQuestion();
        var reply = reply(query, records == null ? Rcode.NXDOMAIN : Rcode.NOERROR);
        reply.getHeader().setFlag(Flags.AA);
        for (var record : records == null ? List.<Record>of() : records) {
            if (record.getType() == question.getType() || question.getType() == Type.ANY) {
                reply.addRecord(record, Section.ANSWER);
                if (record instanceof SRVRecord server) {
                    addAddresses(reply, server.getTarget());
                }
            } else if (record instanceof CNAMERecord alias) {
                reply.addRecord(alias, Section.ANSWER);
                followCname(reply, alias.getTarget(), question.getType(), overTcp);
            }
        }
        if (reply.getSection(Section.ANSWER).isEmpty()) {
            reply.addRecord(authority(), Section.AUTHORITY);
        }
        return reply;
    }

    private void addAddresses(Message reply, Name target) {
        var records = zone.records(target);
        if (records != null) {
            records.stream()
                    .filter(record -> record.getType() == Type.A)
                    .filter(record -> !reply.findRecord(record))
                    .forEach(record -> reply.addRecord(record, Section.ADDITIONAL));
        }
    }

    /**
     * Adds the records of a CNAME's target to the reply, because stub resolvers do not follow
     * CNAMEs.
     */
    private void followCname(Message reply, Name target, int type, boolean overTcp) {
        var question = Message.newQuery(Record.newRecord(target, type, DClass.IN));
        var answer = answerOnce(question, overTcp);
        answer.getSection(Section.ANSWER)
                .forEach(record -> reply.addRecord(record, Section.ANSWER));
    }

    /** Answers a query without following CNAMEs in the cluster zone, which could form a loop. */
    private Message answerOnce(Message query, boolean overTcp) {
        var name = query.getQuestion().getName();
        if (!zone.has(name)) {
            return forward(query, overTcp);
        }
        var reply = reply(query, Rcode.NOERROR);
        var records = zone.records(name);
        if (records != null) {
            records.stream()
                    .filter(record -> record.getType() == query.getQuestion().getType())
                    .forEach(record -> reply.addRecord(record, Section.ANSWER));
        }
        return reply;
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

    static Message reply(Message query, int code) {
        var reply = new Message(query.getHeader().getID());
        reply.getHeader().setFlag(Flags.QR);
        reply.getHeader().setFlag(Flags.RA);
        if (query.getHeader().getFlag(Flags.RD)) {
            reply.getHeader().setFlag(Flags.RD);
        }
        reply.getHeader().setRcode(code);
        if (query.getQuestion() != null) {
            reply.addRecord(query.getQuestion(), Section.QUESTION);
        }
        return reply;
    }

    /**
     * Returns the zone's SOA record, which tells clients how long to cache negative answers (RFC
     * 2308).
     */
    private Record authority() {
        var domain = zone.domain();
        return new SOARecord(
                domain,
                DClass.IN,
                ClusterZone.TTL,
                Name.fromConstantString("ns.dns." + domain),
                Name.fromConstantString("hostmaster." + domain),
                1,
                7200,
                1800,
                86400,
                ClusterZone.TTL);
    }
}
