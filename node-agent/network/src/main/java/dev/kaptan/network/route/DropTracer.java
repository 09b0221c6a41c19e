package dev.kaptan.network.route;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.network.proxy.NftSyntax;
import dev.kaptan.network.proxy.PrivilegedHostAccess;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Names the rule of this host that drops packets, by the kernel's trace of nftables. */
public record DropTracer(PrivilegedHostAccess host) {

    private static final String TABLE =
            """
            table %1$s %2$s {
              chain prerouting { type filter hook prerouting priority -350; jump select; }
              chain output { type filter hook output priority -350; jump select; }
              chain select {
                %1$s saddr { %3$s } meta nftrace set 1
                %1$s daddr { %3$s } meta nftrace set 1
              }
            }
            """;

    private static final Pattern DROP =
            Pattern.compile(
                    "(?m)^trace id \\w+ (\\S+ \\S+) (\\S+) (?:(rule .*) \\(verdict drop\\)|(policy"
                            + " drop))");

    /**
     * Watches the packets from and to some addresses of one family for three seconds.
     *
     * @return empty if nftables drops none, or cannot be used
     */
    public Optional<String> trace(List<String> addresses) throws InterruptedException {
        var name = "kaptan_trace_%08x".formatted(addresses.hashCode());
        var family = IpFamily.of(addresses.getFirst()).select("ip", "ip6");
        try {
            host.runNft(TABLE.formatted(family, name, String.join(", ", addresses)));
            try {
                return Optional.ofNullable(
                                host.output(
                                        List.of("sh", "-c", "timeout 3 nft monitor trace; true")))
                        .flatMap(DropTracer::firstDrop);
            } finally {
                host.runNft(NftSyntax.deleteTables(name));
            }
        } catch (IOException withoutRootOrNft) {
            return Optional.empty();
        }
    }

    static Optional<String> firstDrop(String trace) {
        return DROP.matcher(trace)
                .results()
                .findFirst()
                .map(drop ->
                        "the chain %s of the table %s drops them by its %s"
                                .formatted(
                                        drop.group(2),
                                        drop.group(1),
                                        drop.group(3) == null
                                                ? "policy"
                                                : drop.group(3)
                                                        .replaceAll(
                                                                " counter packets \\d+ bytes \\d+",
                                                                "")));
    }
}
