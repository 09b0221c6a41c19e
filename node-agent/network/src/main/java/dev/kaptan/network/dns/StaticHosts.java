package dev.kaptan.network.dns;

import org.jspecify.annotations.Nullable;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Type;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Names with fixed addresses, as CoreDNS' {@code hosts} plugin serves them with {@code
 * fallthrough}.
 *
 * @param records the address and PTR records by name
 */
record StaticHosts(Map<Name, List<Record>> records) {

    static final StaticHosts NONE = new StaticHosts(Map.of());

    StaticHosts {
        records = Map.copyOf(records);
    }

    /**
     * Parses text in the format of hosts(5).
     *
     * @param problems receives a message for each line that is skipped
     */
    static StaticHosts parse(String text, Consumer<String> problems) {
        var records = new HashMap<Name, List<Record>>();
        for (var line : text.lines().map(each -> each.split("#", -1)[0].strip()).toList()) {
            try {
                for (var record : line.isEmpty() ? List.<Record>of() : parseLine(line)) {
                    records.computeIfAbsent(record.getName(), _ -> new ArrayList<>()).add(record);
                }
            } catch (IllegalArgumentException e) {
                problems.accept("hosts: " + e.getMessage());
            }
        }
        return new StaticHosts(records);
    }

    private static List<Record> parseLine(String line) {
        var words = List.of(line.split("\\s+"));
        var address = DnsRecords.parseAddress(words.getFirst());
        if (address == null || words.size() < 2) {
            throw new IllegalArgumentException(
                    "'%s' must be an IP address followed by names".formatted(line));
        }
        var records = new ArrayList<Record>();
        var reverse = ReverseMap.fromAddress(address);
        for (var word : words.subList(1, words.size())) {
            var name = DnsRecords.name(word);
            records.add(DnsRecords.address(name, address));
            if (!name.isWild()) {
                records.add(new PTRRecord(reverse, DClass.IN, DnsRecords.TTL, name));
            }
        }
        return records;
    }

    /** Returns a copy with the names of others that are not defined here. */
    StaticHosts withDefaults(StaticHosts others) {
        var all = new HashMap<>(others.records());
        all.putAll(records);
        return new StaticHosts(all);
    }

    /** Returns a copy in which a name has this address, unless it is already defined. */
    StaticHosts withDefault(Name name, InetAddress address) {
        return withDefaults(
                new StaticHosts(Map.of(name, List.of(DnsRecords.address(name, address)))));
    }

    /** Returns null if the question is not about a static host. */
    @Nullable ResolvedRecords resolve(Name name, int type) {
        var known = records.get(name);
        for (int labels = 1; known == null && labels < name.labels() - 1; labels++) {
            known = records.get(name.wild(labels));
        }
        if (known == null || (known.getFirst().getType() == Type.PTR && type != Type.PTR)) {
            return null;
        }
        return ResolvedRecords.of(
                known.stream()
                        .filter(record -> record.getType() == type)
                        .distinct()
                        .map(record -> record.withName(name))
                        .toList());
    }
}
