package dev.kaptan.network.policy;

import static java.util.stream.Collectors.joining;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.network.proxy.IpAddresses;
import dev.kaptan.network.proxy.NftObject;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** An nftables interval set of addresses or ports, shared by all rules with the same ranges. */
final class NftIntervalSet implements NftObject {

    /** A range with inclusive bounds. */
    record Range(BigInteger first, BigInteger last) {

        static final Range ALL_PORTS = new Range(0, 65_535);

        Range(int first, int last) {
            this(BigInteger.valueOf(first), BigInteger.valueOf(last));
        }

        /** Parses CIDR notation. */
        static Range of(String cidr) {
            return new Range(number(IpAddresses.first(cidr)), number(IpAddresses.last(cidr)));
        }

        /** Returns the range in nftables syntax. */
        String text(Function<BigInteger, String> format) {
            return first.equals(last)
                    ? format.apply(first)
                    : format.apply(first) + "-" + format.apply(last);
        }

        /** Returns this range minus the others. */
        List<Range> without(List<Range> others) {
            var rest = new ArrayList<Range>();
            var next = first;
            for (var hole : merged(others)) {
                if (next.compareTo(last) <= 0 && next.compareTo(hole.first) < 0) {
                    rest.add(new Range(next, last.min(hole.first.subtract(BigInteger.ONE))));
                }
                next = next.max(hole.last.add(BigInteger.ONE));
            }
            if (next.compareTo(last) <= 0) {
                rest.add(new Range(next, last));
            }
            return rest;
        }
    }

    private static final int RANGES_PER_COMMAND = 500;

    private final String type;
    private final List<Range> ranges;
    private final String elements;
    private final String name;

    private NftIntervalSet(String type, List<Range> ranges, Function<BigInteger, String> format) {
        this.type = type;
        this.ranges = merged(ranges);
        this.elements =
                this.ranges.stream().map(range -> range.text(format)).collect(joining(", "));
        this.name = "ranges_" + NftPodSet.hash(elements);
    }

    /** Creates an address set from one or more ranges, which may overlap. */
    static NftIntervalSet ofAddresses(IpFamily family, List<Range> ranges) {
        return new NftIntervalSet(
                "ipv4_addr", ranges, number -> IpAddresses.numbered(family, number).toString());
    }

    /** Creates a port set from one or more ranges, which may overlap. */
    static NftIntervalSet ofPorts(List<Range> ranges) {
        return new NftIntervalSet("inet_service", ranges, BigInteger::toString);
    }

    /** Converts an address to an unsigned number. */
    static BigInteger number(String address) {
        return IpAddress.parse(address).number();
    }

    /** Sorts and merges the ranges, because nftables rejects overlapping elements. */
    static List<Range> merged(List<Range> ranges) {
        var merged = new ArrayList<Range>();
        for (var range : ranges.stream().sorted(Comparator.comparing(Range::first)).toList()) {
            if (merged.isEmpty()
                    || merged.getLast().last().add(BigInteger.ONE).compareTo(range.first()) < 0) {
                merged.add(range);
            } else if (merged.getLast().last().compareTo(range.last()) < 0) {
                merged.add(new Range(merged.removeLast().first(), range.last()));
            }
        }
        return merged;
    }

    /** Returns the ranges, sorted and disjoint. */
    List<Range> ranges() {
        return ranges;
    }

    boolean contains(BigInteger value) {
        int low = 0;
        int high = ranges.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (ranges.get(middle).last().compareTo(value) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return ranges.get(low).first().compareTo(value) <= 0
                && value.compareTo(ranges.get(low).last()) <= 0;
    }

    /** Returns the operand for a rule: a literal for a single range, otherwise a set reference. */
    String expression() {
        return ranges.size() == 1 ? elements : "@" + name;
    }

    /** Returns this set if {@link #expression} refers to it, or nothing if that is a literal. */
    Stream<NftObject> structures() {
        return ranges.size() == 1 ? Stream.of() : Stream.of(this);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String create(String table) {
        return Stream.of(elements.split(", ", -1))
                .gather(Gatherers.windowFixed(RANGES_PER_COMMAND))
                .map(some ->
                        "add element %s %s { %s }\n"
                                .formatted(table, name, String.join(", ", some)))
                .collect(
                        joining(
                                "",
                                "add set %s %s { type %s; flags interval; }\n"
                                        .formatted(table, name, type),
                                ""));
    }

    @Override
    public String remove(String table) {
        return "delete set %s %s\n".formatted(table, name);
    }

    @Override
    public int rank() {
        return 0;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof NftIntervalSet set && set.name.equals(name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }
}
