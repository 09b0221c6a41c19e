package dev.kaptan.network.proxy;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads which clients the kernel remembers, so that they survive when the table is written anew.
 */
final class SessionAffinityReader {

    /** {@code 10.1.0.7 . tcp . 0x00010050 timeout 3h expires 2h59m58s900ms : a01:5}. */
    private static final Pattern CLIENT =
            Pattern.compile(
                    "([0-9.]+ \\. \\w+ \\. 0x[0-9a-f]+ timeout \\w+ expires \\w+) : ([0-9a-z:]+)");

    private SessionAffinityReader() {}

    /**
     * @param listing as nft prints the map; may end anywhere
     */
    static List<NftElement> read(String listing) {
        return CLIENT.matcher(listing)
                .results()
                .filter(match -> match.end() < listing.length()) // else it may be cut off
                .map(match ->
                        new NftElement(SessionAffinityChain.CLIENTS, match.group(1), readable(match.group(2))))
                .toList();
    }

    /** Nft leaves out a half that is zero, and then does not read what it has printed. */
    private static String readable(String priority) {
        return switch (priority) {
            case "none" -> SessionAffinityChain.priority(0);
            case "root" -> SessionAffinityChain.priority(-1);
            default ->
                    (priority.startsWith(":") ? "0" : "")
                            + priority
                            + (priority.endsWith(":") ? "0" : "");
        };
    }
}
