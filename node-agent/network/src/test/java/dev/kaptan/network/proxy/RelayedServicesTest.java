package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** RestrictedHostIT sends real traffic through the relay. */
class RelayedServicesTest {
    private static final ProxySettings SETTINGS =
            new ProxySettings(
                    "t",
                    "10.244.0.0/16",
                    "10.96.0.0/16",
                    "10.97.0.0/16",
                    Set.of("node"),
                    null,
                    false);

    private record OpenPort(Supplier<ServiceRelay.Route> route, Predicate<InetAddress> clients) {}

    private final Map<String, OpenPort> open = new HashMap<>();
    private final RelayedServices services =
            new RelayedServices(
                    new PrivilegedHostAccess() {
                        @Override
                        public String runNft(String script) throws IOException {
                            throw new IOException("not supported");
                        }

                        @Override
                        public String output(List<String> command) {
                            return "";
                        }

                        @Override
                        public void setKernelFlag(Path file, boolean on) {}
                    },
                    SETTINGS);

    @BeforeEach
    void enable() {
        services.enable((address, _, route, clients) -> {
            if (address.getPort() == 22) {
                throw new IOException("in use");
            }
            var key = address.getHostString() + ":" + address.getPort();
            open.put(key, new OpenPort(route, clients));
            return () -> open.remove(key);
        });
    }

    private static ServicePortInfo port(
            int number, int nodePort, String endpoint, String... sourceRanges) {
        var endpoints = List.of(new ProxyEndpoint(endpoint, 8080, true, false, true, true));
        return new ServicePortInfo(
                "tcp",
                number,
                nodePort,
                List.of("10.96.0.9"),
                List.of("192.0.2.9"),
                List.of("10.97.0.9"),
                List.of(sourceRanges),
                false,
                false,
                0,
                endpoints,
                endpoints,
                false);
    }

    @Test
    void theSocketsFollowTheServicesAndATakenPortHarmsNoOther() throws InterruptedException {
        services.sync(
                () -> List.of(port(22, 0, "10.244.0.5"), port(80, 30000, "10.244.0.5")),
                _ -> false);
        assertThat(open)
                .containsOnlyKeys(
                        "10.96.0.9:80", "10.97.0.9:80", "127.0.0.1:30000", "10.244.0.1:30000");
        var socket = open.get("10.96.0.9:80");

        services.sync(() -> List.of(port(80, 0, "10.244.0.6", "192.0.2.0/24")), _ -> false);
        assertThat(open)
                .as("source ranges cannot be enforced")
                .containsOnly(Map.entry("10.96.0.9:80", socket));
        assertThat(socket.route().get().endpoints())
                .containsExactly(InetSocketAddress.createUnresolved("10.244.0.6", 8080));

        services.disable();
        services.sync(() -> List.of(port(80, 0, "10.244.0.6")), _ -> false);
        assertThat(open).isEmpty();
    }

    @Test
    void otherHostsAreRefused() throws InterruptedException {
        services.sync(() -> List.of(port(80, 0, "10.244.0.5")), _ -> false);

        assertThat(List.of("10.244.3.4", "10.96.0.9", "127.0.0.1", "192.0.2.1"))
                .filteredOn(each ->
                        open.get("10.96.0.9:80").clients().test(InetAddress.ofLiteral(each)))
                .containsExactly("10.244.3.4", "10.96.0.9", "127.0.0.1");
    }
}
