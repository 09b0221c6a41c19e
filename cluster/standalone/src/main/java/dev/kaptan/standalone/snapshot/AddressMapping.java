package dev.kaptan.standalone.snapshot;

import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Maps ranges to others, and each address in them to the one at the same offset. In a smaller
 * range, an address that does not fit gets a free one. Any other text is returned unchanged.
 */
final class AddressMapping implements UnaryOperator<String> {
    /** Keeps moved addresses clear of those of the API server and the DNS. */
    private static final int RESERVED = 16;

    private final List<IpPrefix> from;
    private final List<IpPrefix> to;
    private final Map<String, String> mapped = new HashMap<>();
    private final Set<String> taken = new HashSet<>();

    AddressMapping(List<String> from, List<String> to) {
        this.from = from.stream().map(IpPrefix::parse).toList();
        this.to = to.stream().map(IpPrefix::parse).toList();
        for (int i = 0; i < from.size(); i++) {
            mapped.put(from.get(i), to.get(i));
        }
    }

    @Override
    public String apply(String text) {
        var address = IpAddress.parseOrNull(text);
        for (int i = 0; address != null && i < from.size() && !mapped.containsKey(text); i++) {
            if (from.get(i).contains(address)) {
                mapped.put(
                        text,
                        allocate(
                                to.get(i),
                                address.number().subtract(from.get(i).at(0).number()).longValue()));
            }
        }
        return mapped.getOrDefault(text, text);
    }

    private String allocate(IpPrefix range, long offset) {
        long last = (1L << (range.address().bits() - range.prefix())) - 2;
        if (offset <= last && taken.add(range.at(offset).toString())) {
            return range.at(offset).toString();
        }
        for (long other = last; other > RESERVED; other--) {
            if (taken.add(range.at(other).toString())) {
                return range.at(other).toString();
            }
        }
        throw new UserException("the saved Services do not fit into " + range);
    }
}
