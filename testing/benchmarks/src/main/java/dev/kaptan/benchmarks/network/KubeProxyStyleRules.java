package dev.kaptan.benchmarks.network;

/**
 * Generates nftables rules for the sample Services in kube-proxy's layout (KEP-3866): one chain per
 * Service, which selects an endpoint, and one chain per endpoint.
 */
final class KubeProxyStyleRules {

    private static final String TABLE = "chains";

    private static final String FRAME =
            """
            table ip %1$s
            delete table ip %1$s
            table ip %1$s {
              map service_ips { type ipv4_addr . inet_proto . inet_service : verdict; }
              chain to_masquerade { meta mark set meta mark or 0x4000; }
              chain services { ip daddr . meta l4proto . th dport vmap @service_ips; }
              chain prerouting { type nat hook prerouting priority dstnat; jump services; }
              chain output { type nat hook output priority -100; jump services; }
              chain postrouting {
                type nat hook postrouting priority srcnat
                meta mark and 0x4000 == 0x4000 meta mark set meta mark xor 0x4000 masquerade fully-random
              }
            }
            """;

    private static final String ENDPOINT =
            """
            add chain ip chains endpoint_%1$d_%2$d
            add rule ip chains endpoint_%1$d_%2$d ip saddr %3$s jump to_masquerade
            add rule ip chains endpoint_%1$d_%2$d meta l4proto tcp dnat to %3$s:%4$d
            """;

    private static final String SERVICE =
            """
            add chain ip chains service_%1$d
            add rule ip chains service_%1$d ip daddr %2$s tcp dport %3$d ip saddr != %4$s jump to_masquerade
            add rule ip chains service_%1$d numgen random mod 2 vmap { 0 : goto endpoint_%1$d_0, 1 : goto endpoint_%1$d_1 }
            add element ip chains service_ips { %2$s . tcp . %3$d : goto service_%1$d }
            """;

    private KubeProxyStyleRules() {}

    /** Returns an nftables script that replaces the whole table in one transaction. */
    static String of(SampleServices services) {
        var text = new StringBuilder(FRAME.formatted(TABLE));
        for (int i = 0; i < services.count(); i++) {
            for (int j = 0; j < SampleServices.ENDPOINTS; j++) {
                text.append(
                        ENDPOINT.formatted(
                                i, j, SampleServices.endpoint(i, j), SampleServices.TARGET_PORT));
            }
            text.append(
                    SERVICE.formatted(
                            i,
                            SampleServices.address(i),
                            SampleServices.PORT,
                            SampleServices.POD_NETWORK));
        }
        return text.toString();
    }
}
