package dev.kaptan.network.proxy;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.kaptan.network.proxy.ServiceChain.FrontendType;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the {@code nft -f} scripts for the table. Services are elements of a few maps, so the
 * cost of a change does not depend on the number of Services or endpoints (unlike KEP-3866, where
 * each Service has a chain).
 */
final class NftScriptWriter {

    /**
     * The maximum number of set elements per nft command, because nft is slow on very long lines.
     */
    private static final int BATCH_SIZE = 2_000;

    /**
     * The size limit of the session affinity map. Rewriting a full map at startup takes about 5 s
     * of CPU and 100 MB. Clients beyond the limit get no affinity.
     */
    private static final int MAX_AFFINITY_ENTRIES = 65_536;

    private static final String MAPS =
            """
            map %1$sservices { type %2$s : verdict; }
            map %1$soutside { type %2$s : verdict; }
            set %1$srefused { type %2$s; }
            map %1$ssticky_ports { type %2$s : mark; }
            map %1$schoices { type %2$s . mark : classid; }
            map %1$slocal_choices { type %2$s . mark : classid; }
            map %1$sknown { type %2$s . classid : ipv4_addr . inet_service; }
            map %1$slocal_known { type %2$s . classid : ipv4_addr . inet_service; }
            """;

    /**
     * Declares the endpoint map of one protocol. A shared map would need {@code th dport}, which
     * nft 1.0.6 cannot read back together with {@code ip daddr}.
     */
    private static final String ENDPOINTS =
            """
            map %1$s { typeof %2$s . numgen random mod 2 : ip daddr . %3$s dport; }
            """;

    private final ProxySettings settings;
    private final String table;

    NftScriptWriter(ProxySettings settings) {
        this.settings = settings;
        this.table = NftSyntax.table(settings.family(), settings.table());
    }

    /**
     * Returns a script that replaces the table with exactly these contents.
     *
     * @param clients the session affinity entries to restore
     */
    String replaceAll(NftTransaction contents, List<NftElement> clients) {
        var removal =
                settings.dualStack()
                        ? NftSyntax.deleteTable(settings.family(), settings.table())
                        : NftSyntax.deleteTables(settings.table());
        var text = new StringBuilder(removal).append(emptyTable());
        text.append(change(contents));
        elements(text, "add", clients);
        return text.toString();
    }

    /**
     * Returns a script that replaces the table with an empty one, which drops the cluster's new
     * connections until {@link #endLoading}. Their clients retry, and no policy is bypassed.
     */
    String beginLoading() {
        var chains =
                """
                table %s {
                chain loading { type filter hook prerouting priority mangle; ct state new jump loading_drop; }
                chain loading_output { type filter hook output priority mangle; ct state new ip daddr @service_network drop; }
                chain loading_drop {
                    %s
                    iifname "lo" return
                    ip saddr @bridged drop
                    ip daddr @bridged drop
                }
                }
                """;
        return replaceAll(NftTransaction.adding(List.of()), List.of())
                + NftSyntax.translate(
                        settings.family(),
                        chains.formatted(table, NftSyntax.ACCEPT_NEIGHBOR_DISCOVERY));
    }

    String endLoading() {
        return Stream.of("loading", "loading_output", "loading_drop")
                .map(chain -> "delete chain %s %s\n".formatted(table, chain))
                .collect(joining());
    }

    /**
     * Returns a script that lists the session affinity entries. It fails if the table is missing.
     */
    String listAffinityEntries() {
        return "list map %s %s\n".formatted(table, SessionAffinityChain.CLIENTS);
    }

    /** Returns a script that fails if the table is missing. */
    String existenceCheck() {
        return "list chain %s lead\n".formatted(table);
    }

    String change(NftTransaction transaction) {
        var text = new StringBuilder();

        transaction.needed().forEach(each -> text.append(commands(each, each::create)));
        elements(text, "delete", transaction.removed());
        elements(text, "add", transaction.added());
        transaction.dropped().forEach(each -> text.append(commands(each, each::remove)));
        return text.toString();
    }

    private String commands(NftObject object, UnaryOperator<String> forTable) {
        var family = object.family(settings.family());
        return NftSyntax.translate(
                family, forTable.apply(NftSyntax.table(family, settings.table())));
    }

    private void elements(StringBuilder text, String verb, List<NftElement> elements) {
        elements.stream()
                .collect(groupingBy(NftElement::set, LinkedHashMap::new, Collectors.toList()))
                .forEach((set, all) -> {
                    for (int from = 0; from < all.size(); from += BATCH_SIZE) {
                        var step = all.subList(from, Math.min(from + BATCH_SIZE, all.size()));
                        text.append(
                                "%s element %s %s { %s }\n"
                                        .formatted(
                                                verb,
                                                table,
                                                set,
                                                step.stream()
                                                        .map(NftElement::text)
                                                        .collect(joining(", "))));
                    }
                });
    }

    private String emptyTable() {
        var declaration =
                "table %s {\n%s%s}\n".formatted(table, sets(), new NftBaseChains(settings).text());
        var text = new StringBuilder(NftSyntax.translate(settings.family(), declaration));
        var dns = settings.dns();
        if (dns != null) {
            elements(
                    text,
                    "add",
                    Stream.of("udp", "tcp")
                            .map(protocol ->
                                    "%s . %s . %d"
                                            .formatted(
                                                    settings.bridgeAddress(), protocol, dns.port()))
                            .map(key -> NftElement.of("dns_server", key))
                            .toList());
        }
        return text.toString();
    }

    private String sets() {
        return """
        set pods { type ipv4_addr; flags interval; elements = { %s }; }
        set service_network { type ipv4_addr; flags interval; elements = { %s }; }
        set cluster_addresses { type ipv4_addr; }
        set listening { type ipv4_addr . inet_proto . inet_service; }
        set dns_server { type ipv4_addr . inet_proto . inet_service; }
        set http_proxies { type ipv4_addr . inet_proto . inet_service; }
        set open_ports { type inet_proto . inet_service; }
        set open_endpoints { type ipv4_addr . inet_proto . inet_service; }
        map aliases { type ipv4_addr . inet_proto . inet_service : ipv4_addr; }
        map host_ports { type inet_proto . inet_service : ipv4_addr . inet_service; }
        map bound_host_ports { type ipv4_addr . inet_proto . inet_service : ipv4_addr . inet_service; }
        map own_node_host_ports { type ipv4_addr . ipv4_addr . inet_proto . inet_service : ipv4_addr . inet_service; }
        set hairpin { type ipv4_addr . ipv4_addr; }
        set guarded { type ipv4_addr . inet_proto . inet_service; }
        set allowed { type ipv4_addr . inet_proto . inet_service . ipv4_addr; flags interval; }
        map flows { type ipv4_addr : mark; }
        map %s { %s; size %d; flags dynamic,timeout; }
        """
                        .formatted(
                                settings.podNetwork(),
                                settings.serviceNetwork(),
                                SessionAffinityChain.CLIENTS,
                                SessionAffinityChain.clientsType(settings.family()),
                                MAX_AFFINITY_ENTRIES)
                + MAPS.formatted("", "ipv4_addr . inet_proto . inet_service")
                + MAPS.formatted("node_port_", "inet_proto . inet_service")
                + Arrays.stream(FrontendType.values())
                        .map(NftScriptWriter::endpoints)
                        .collect(joining());
    }

    private static String endpoints(FrontendType frontendType) {
        return ServiceChain.PROTOCOLS.stream()
                .flatMap(protocol ->
                        Stream.of("_endpoints", "_local_endpoints")
                                .map(name ->
                                        ENDPOINTS.formatted(
                                                frontendType.set(protocol + name),
                                                frontendType.key(protocol),
                                                protocol)))
                .collect(joining());
    }
}
