package dev.kaptan.network.proxy;

import static java.util.stream.Collectors.joining;

import java.util.List;

/** An nftables chain that verdict map elements jump to. */
public interface NftChain extends NftObject {

    /** Returns the rules in order, in nftables syntax. */
    List<String> rules();

    @Override
    default String create(String table) {
        var place = table + " " + name();
        return "add chain %s\n".formatted(place)
                + rules().stream()
                        .map(rule -> "add rule %s %s\n".formatted(place, rule))
                        .collect(joining());
    }

    @Override
    default String remove(String table) {
        return "delete chain %s %s\n".formatted(table, name());
    }
}
