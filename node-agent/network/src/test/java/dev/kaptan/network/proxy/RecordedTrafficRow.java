package dev.kaptan.network.proxy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What upstream's proxy answered to a packet.
 *
 * @param seen the address that the endpoint saw
 */
record RecordedTrafficRow(
        String section,
        String setUp,
        String from,
        String to,
        String protocol,
        String result,
        Set<String> answeredBy,
        String seen) {

    static List<RecordedTrafficRow> all() throws IOException {
        try (var file =
                Objects.requireNonNull(
                        RecordedTrafficRow.class.getResourceAsStream("/service-traffic.tsv"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#") && !line.startsWith("section\t"))
                    .flatMap(RecordedTrafficRow::of)
                    .toList();
        }
    }

    private static Stream<RecordedTrafficRow> of(String line) {
        var cells = line.split("\t", -1);
        return Arrays.stream(cells[4].split(", "))
                .map(protocol ->
                        new RecordedTrafficRow(
                                cells[0],
                                cells[1],
                                cells[2],
                                cells[3],
                                protocol,
                                cells[5],
                                Set.of(cells[6].split("\\|")),
                                cells[7]));
    }

    /** What a client may hear: servers with the address that each sees, or how it failed. */
    Set<String> expected(String client) {
        if (isRefusedHere()) {
            return Set.of(EchoClient.REFUSED);
        }
        if (!result.equals("answer")) {
            if (result.equals("answer or time-out")) {
                return Set.of("p1 " + client, EchoClient.TIME_OUT);
            }
            return result.startsWith("send() fails with EPERM, then ")
                    ? new HashSet<>(
                            List.of(EchoClient.REFUSED, result.substring(result.lastIndexOf(' ') + 1)))
                    : Set.of(result);
        }
        return answeredBy.stream()
                .map(server -> server + " " + address(server, client))
                .collect(Collectors.toSet());
    }

    /**
     * Two differences on purpose. The node itself is refused like everybody else where an address
     * has no endpoint, and a port that a Service lacks is refused at its address: upstream's proxy
     * in nftables mode does so, the one of the table lets such packets leave the node.
     */
    private boolean isRefusedHere() {
        return to.equals("ClusterIP, port 81")
                || (from.equals("the node itself")
                        && (to.equals("load-balancer IP") || to.equals("external IP"))
                        && (setUp.contains("no endpoints")
                                || setUp.contains("only an unready")
                                || setUp.contains("no longer serves")));
    }

    private String address(String server, String client) {
        var words =
                Arrays.stream(seen.split("; "))
                        .filter(part -> part.startsWith(server + ": "))
                        .map(part -> part.substring(server.length() + 2))
                        .findFirst()
                        .orElse(seen);
        return switch (words) {
            case "client's own" -> client;
            case "node's Pod-bridge address" -> TestNetwork.BRIDGE;
            case "node's LAN address" -> TestNetwork.NODE;
            default -> throw new IllegalArgumentException(words);
        };
    }
}
