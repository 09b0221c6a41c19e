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

/** Answers a question: the cluster's by its zone, the others by somebody else. */
final class DnsResponder {

    private static final Logger LOG = LoggerFactory.getLogger(DnsResponder.class);

    private static final Name REVERSE = Name.fromConstantString("in-addr.arpa.");

    private final ClusterZone zone;
    private final UpstreamResolver others;

    DnsResponder(ClusterZone zone, UpstreamResolver others) {
        this.zone = zone;
        this.others = others;
    }

    /** Always an answer, of whatever kind. */
    Message answer(Message query, boolean overTcp) {
        var question = query.getQuestion();
        if (query.getHeader().getOpcode() != Opcode.QUERY) {
            return reply(query, Rcode.NOTIMP);
        }
        if (question == null || question.getDClass() != DClass.IN) {
            return reply(query, question == null ? Rcode.FORMERR : Rcode.REFUSED);
        }
        try {
            return answerKnown(query, question, overTcp);
        } catch (RuntimeException e) {
            // Services are not known yet, or one has a name that DNS does not allow.
            LOG.debug("{} cannot be answered: {}", question.getName(), e.toString());
            return reply(query, Rcode.SERVFAIL);
        }
    }

    private Message answerKnown(Message query, Record question, boolean overTcp) {
        if (zone.has(question.getName())) {
            return ofCluster(query, zone.records(question.getName()), overTcp);
        }
        var names = reverse(question);
        return names.isEmpty() ? ofOthers(query, overTcp) : ofCluster(query, names, overTcp);
    }

    private List<Record> reverse(Record question) {
        if (question.getType() != Type.PTR || !question.getName().subdomain(REVERSE)) {
            return List.of();
        }
        try {
            var address = ReverseMap.fromName(question.getName()).getHostAddress();
            return zone.namesOf(question.getName(), address);
        } catch (IOException | IllegalArgumentException e) {
            return List.of(); // a part of an address: no Service has one
        }
    }

    private Message ofCluster(Message query, @Nullable List<Record> records, boolean overTcp) {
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
                follow(reply, alias.getTarget(), question.getType(), overTcp);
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

    /** Small resolvers in containers do not ask for an alias' target themselves. */
    private void follow(Message reply, Name target, int type, boolean overTcp) {
        var question = Message.newQuery(Record.newRecord(target, type, DClass.IN));
        var answer = answerOnce(question, overTcp);
        answer.getSection(Section.ANSWER)
                .forEach(record -> reply.addRecord(record, Section.ANSWER));
    }

    /** An alias that leads to an alias of the cluster is not followed: two could form a ring. */
    private Message answerOnce(Message query, boolean overTcp) {
        var name = query.getQuestion().getName();
        if (!zone.has(name)) {
            return ofOthers(query, overTcp);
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

    private Message ofOthers(Message query, boolean overTcp) {
        try {
            var answer = others.resolve(query, overTcp);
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

    /** Tells for how long a name may be remembered as missing (RFC 2308). */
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
