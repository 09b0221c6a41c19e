package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.testing.ExternalCommand;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** In a user namespace, nft cannot send a large transaction. */
@RequiresNetworkNamespaces
class LargeRuleSetTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int PORTS = 6_000;
    private static final ProxySettings SETTINGS =
            new ProxySettings(
                    "large",
                    "10.244.0.0/16",
                    "10.96.0.0/16",
                    null,
                    Set.of("node"),
                    null,
                    false,
                    false,
                    false,
                    null);

    private record UserNamespaceHost(String pid, List<String> accepted)
            implements PrivilegedHostAccess {
        @Override
        public String runNft(String script) throws IOException {
            var result =
                    ExternalCommand.of(
                                    "nsenter",
                                    "--user",
                                    "--net",
                                    "--preserve-credentials",
                                    "--target",
                                    pid,
                                    "nft",
                                    "-f",
                                    "-")
                            .withInput(script)
                            .run(TIMEOUT);
            if (result.exitCode() != 0) {
                throw new IOException(result.errors().lines().findFirst().orElse(""));
            }
            accepted.add(script);
            return result.output();
        }

        @Override
        public @Nullable String output(List<String> command) {
            return "";
        }

        @Override
        public void setKernelFlag(Path file, boolean on) {}
    }

    private static List<NftElementClaim> service(String endpoint) {
        var endpoints = List.of(new ProxyEndpoint(endpoint, 80, true, false, true, true));
        var ports =
                IntStream.rangeClosed(1, PORTS)
                        .mapToObj(port ->
                                new ServicePortInfo(
                                        "tcp",
                                        port,
                                        0,
                                        List.of("10.96.0.9"),
                                        List.of(),
                                        List.of(),
                                        List.of(),
                                        false,
                                        false,
                                        0,
                                        endpoints,
                                        endpoints,
                                        false))
                        .toList();
        return ServiceRulePlanner.of(ports, AddressClaims.of("1", ""));
    }

    private static ExternalCommand.BackgroundProcess startNamespaces() {
        return ExternalCommand.of(
                        "unshare",
                        "--map-root-user",
                        "--net",
                        "sh",
                        "-c",
                        "echo $$ made; exec sleep 600")
                .start();
    }

    private static UserNamespaceHost hostOf(ExternalCommand.BackgroundProcess namespaces) {
        namespaces.awaitOutput(" made", TIMEOUT);
        return new UserNamespaceHost(namespaces.output().split(" ")[0], new ArrayList<>());
    }

    @Test
    void aLargeTableIsWrittenAndChangedInSteps() throws Exception {
        try (var namespaces = startNamespaces()) {
            var host = hostOf(namespaces);
            var rules = new NftTableSyncer(new NftScriptWriter(SETTINGS), host, _ -> {});

            for (var endpoint : List.of("10.244.0.7", "10.244.0.8")) {
                rules.replace("n/large", service(endpoint));
                rules.write();

                var table = host.runNft("list table ip large");
                assertThat(table.split(": " + endpoint + " \\. 80", -1)).hasSize(PORTS + 1);
                assertThat(table).doesNotContain("loading");
            }
            assertThat(host.accepted())
                    .filteredOn(script -> script.contains("chain loading {"))
                    .as("only the first write holds new connections back")
                    .hasSizeLessThan(2);
        }
    }

    private record LargeChain(String name, List<String> rules, int rank) implements NftChain {}

    @Test
    void aLargeChainIsCreatedInSteps() throws Exception {
        try (var namespaces = startNamespaces()) {
            var host = hostOf(namespaces);
            var rules = new NftTableSyncer(new NftScriptWriter(SETTINGS), host, _ -> {});
            var chain =
                    new LargeChain(
                            "large",
                            IntStream.rangeClosed(1, 2_048)
                                    .mapToObj("ip saddr 192.0.2.1 tcp dport %d return"::formatted)
                                    .toList(),
                            1);

            rules.replace(
                    "policy", List.of(new NftElementClaim("policy", List.of(), Set.of(chain))));
            rules.write();

            assertThat(host.runNft("list table ip large"))
                    .doesNotContain("loading")
                    .containsSubsequence(chain.rules());
        }
    }

    @Test
    void anElementGetsItsNewValueInOneTransaction() {
        var before =
                IntStream.range(0, 9)
                        .mapToObj(i -> new NftElement("map", "key" + i, "old"))
                        .toList();
        var after =
                IntStream.range(4, 13)
                        .mapToObj(i -> new NftElement("map", "key" + i, "new"))
                        .toList();
        var steps =
                new ArrayList<>(List.of(new NftTransaction(List.of(), before, after, List.of())));
        for (int round = 0; round < 5; round++) {
            steps =
                    new ArrayList<>(
                            steps.stream().flatMap(each -> each.halves().stream()).toList());
        }

        assertThat(steps)
                .extracting(each -> each.removed().size() + "" + each.added().size())
                .containsExactly(
                        "10", "10", "10", "10", "11", "11", "11", "11", "11", "01", "01", "01",
                        "01");
    }
}
