package dev.kaptan.network.proxy;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads the session affinity entries from the kernel, so that they survive a full rewrite of the
 * table.
 */
final class SessionAffinityReader {

    /**
     * Matches an entry like {@code 10.1.0.7 . tcp . 0x00010050 timeout 3h expires 2h59m58s900ms :
     * a01:5}.
     */
    private static final Pattern CLIENT =
            Pattern.compile(
                    "([0-9.]+ \\. \\w+ \\. 0x[0-9a-f]+ timeout \\w+ expires \\w+) : ([0-9a-z:]+)");

    private SessionAffinityReader() {}

    /** Parses the affinity entries from nft's listing of the map, which may be truncated. */
    static List<NftElement> read(String listing) {
        return CLIENT.matcher(listing)
                .results()
                .filter(match -> match.end() < listing.length()) // the last entry may be truncated
                .map(match ->
                        new NftElement(
                                SessionAffinityChain.CLIENTS,
                                match.group(1),
                                toParsablePriority(match.group(2))))
                .toList();
    }

    /**
     * Converts a priority from nft's output to its input syntax, such as {@code :5} to {@code 0:5}.
     */
    private static String toParsablePriority(String priority) {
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
