package dev.kaptan.network.dns;

import org.jspecify.annotations.Nullable;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Remembers others' answers for as long as they allow, but no longer than {@link #LONGEST}: a
 * laptop changes its network. A missing name is remembered by the zone's own word (RFC 2308), a
 * failure not at all.
 */
final class CachingResolver implements UpstreamResolver {

    static final Duration LONGEST = Duration.ofSeconds(30);

    private static final int MOST_BYTES = 4 << 20;

    /** What an entry takes beside the answer. */
    private static final int OVERHEAD = 300;

    /** All that the answer depends on. */
    private record CacheKey(
            Name name, int type, int dnsClass, boolean recursion, int extension, boolean overTcp) {

        static @Nullable CacheKey of(Message query, boolean overTcp) {
            var asked = query.getQuestion();
            if (asked == null || query.getHeader().getCount(Section.QUESTION) != 1) {
                return null;
            }
            var options = query.getOPT();
            if (options != null && !options.getOptions().isEmpty()) {
                return null; // cookies and the like are for one client
            }
            int extension =
                    options == null
                            ? 0
                            : 1
                                    + (options.getFlags() & ExtendedFlags.DO)
                                    + (options.getPayloadSize() << 16);
            return new CacheKey(
                    asked.getName(),
                    asked.getType(),
                    asked.getDClass(),
                    query.getHeader().getFlag(Flags.RD),
                    extension + (query.getHeader().getFlag(Flags.CD) ? 2 : 0),
                    overTcp);
        }
    }

    private record CacheEntry(CachedDnsMessage message, Instant until) {

        int bytes() {
            return message.bytes() + OVERHEAD;
        }
    }

    private final UpstreamResolver others;
    private final InstantSource clock;
    private final Map<CacheKey, CacheEntry> answers = new LinkedHashMap<>(64, 0.75f, true);
    private int bytes;

    CachingResolver(UpstreamResolver others, InstantSource clock) {
        this.others = others;
        this.clock = clock;
    }

    @Override
    public Message resolve(Message query, boolean overTcp) throws IOException {
        var question = CacheKey.of(query, overTcp);
        if (question == null) {
            return others.resolve(query, overTcp);
        }
        var now = clock.instant();
        var known = find(question, now);
        if (known != null) {
            var answer = known.message().at(now);
            answer.removeAllRecords(Section.QUESTION);
            answer.addRecord(query.getQuestion(), Section.QUESTION); // as this client spells it
            return answer;
        }
        var answer = others.resolve(query, overTcp);
        long seconds = Math.min(seconds(answer), LONGEST.toSeconds());
        if (seconds > 0) {
            keep(question, new CacheEntry(CachedDnsMessage.of(answer, now), now.plusSeconds(seconds)));
        }
        return answer;
    }

    private synchronized @Nullable CacheEntry find(CacheKey question, Instant now) {
        var answer = answers.get(question);
        if (answer != null && !now.isBefore(answer.until())) {
            answers.remove(question);
            bytes -= answer.bytes();
            return null;
        }
        return answer;
    }

    /** The answers that were not asked for the longest go first. */
    private synchronized void keep(CacheKey question, CacheEntry answer) {
        var before = answers.put(question, answer);
        bytes += answer.bytes() - (before == null ? 0 : before.bytes());
        var oldest = answers.values().iterator();
        while (bytes > MOST_BYTES && oldest.hasNext()) {
            bytes -= oldest.next().bytes();
            oldest.remove();
        }
    }

    /** How long an answer may be repeated; 0 for never. */
    private static long seconds(Message answer) {
        int code = answer.getRcode();
        if (answer.getHeader().getFlag(Flags.TC)
                || (code != Rcode.NOERROR && code != Rcode.NXDOMAIN)) {
            return 0;
        }
        if (code == Rcode.NXDOMAIN || answer.getSection(Section.ANSWER).isEmpty()) {
            return answer.getSection(Section.AUTHORITY).stream()
                    .filter(SOARecord.class::isInstance)
                    .map(SOARecord.class::cast)
                    .mapToLong(zone -> Math.min(zone.getTTL(), zone.getMinimum()))
                    .min()
                    .orElse(0);
        }
        return Stream.of(Section.ANSWER, Section.AUTHORITY, Section.ADDITIONAL)
                .flatMap(section -> answer.getSection(section).stream())
                .filter(each -> each.getType() != Type.OPT)
                .mapToLong(Record::getTTL)
                .min()
                .orElse(0);
    }
}
