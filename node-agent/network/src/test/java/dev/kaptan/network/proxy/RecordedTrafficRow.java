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
 * The result recorded from kube-proxy for one packet.
 *
 * @param seen the client address that the endpoint saw
 */
record RecordedTrafficRow(
        String section,
        String setUp,
        String from,
        String to,
        String protocol,
        String result,
        Set<String> respondedBy,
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

    /**
     * Returns the acceptable results: each server with the client address that it sees, or the
     * failure.
     */
    Set<String> expected(String client) {
        if (isRefusedHere()) {
            return Set.of(EchoClient.REJECTED);
        }
        if (!result.equals("answer")) {
            if (result.equals("answer or time-out")) {
                return Set.of("p1 " + client, EchoClient.TIME_OUT);
            }
            return result.startsWith("send() fails with EPERM, then ")
                    ? new HashSet<>(
                            List.of(
                                    EchoClient.REJECTED,
                                    result.substring(result.lastIndexOf(' ') + 1)))
                    : Set.of(result);
        }
        return respondedBy.stream()
                .map(server -> server + " " + address(server, client))
                .collect(Collectors.toSet());
    }

    /**
     * Two deliberate differences: the node itself is also rejected when an address has no
     * endpoints, and an undefined port on a Service address is rejected. kube-proxy does the same
     * in nftables mode, but the recorded proxy lets such packets leave the node.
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
