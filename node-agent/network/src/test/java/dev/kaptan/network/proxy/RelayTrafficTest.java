package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.helpers.net.IpFamily;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.BindException;
import java.net.SocketException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/** Tests with real packets that a program of the host gets no traffic of a relayed Service. */
@RequiresNetworkNamespaces
@Timeout(300)
class RelayTrafficTest {

    private static final String SERVICE = "10.96.0.9";
    private static final PrivilegedHostAccess HOST = new DirectPrivilegedHostAccess();
    private static final ProxySettings SETTINGS =
            new ProxySettings(
                    "kaptan", "10.211.0.0/16", "10.96.0.0/16", null, Set.of("node"), null, true);
    private static final ServicePortInfo PORT =
            new ServicePortInfo(
                    "tcp",
                    TestNetwork.TARGET_PORT,
                    0,
                    List.of(SERVICE),
                    List.of(),
                    List.of(),
                    List.of(),
                    false,
                    false,
                    0,
                    List.of(),
                    List.of(),
                    false);

    private static String routes(TestNetwork network) throws Exception {
        return network.node.call(
                () -> HOST.output(List.of("ip", "route", "show", "table", "local")));
    }

    @Test
    void aServiceWhosePortAProgramHasAtAllAddressesIsClosed() throws Exception {
        try (var network = new TestNetwork(TestFamily.IPV4)) {
            var services = new RelayedServices(HOST, SETTINGS);
            services.enable((_, _, _, _) -> {
                throw new BindException();
            });
            Callable<Void> sync =
                    () -> {
                        var listening = new HostListeningPorts(IpFamily.IPV4);
                        listening.read();
                        services.sync(() -> List.of(PORT), listening::hasAtAllAddresses);
                        return null;
                    };
            var before = routes(network);
            network.node.call(sync);

            assertThat(services.taken())
                    .containsExactly(new HostPort(SERVICE, "tcp", TestNetwork.TARGET_PORT));
            var pod = new EchoClient(network.pod, null);
            assertThat(pod.request("tcp", TestNetwork.BRIDGE, TestNetwork.TARGET_PORT))
                    .startsWith("n1");
            assertThat(pod.withShortTimeout().request("tcp", SERVICE, TestNetwork.TARGET_PORT))
                    .doesNotStartWith("n1");
            assertThatThrownBy(() ->
                            new EchoClient(network.node, null)
                                    .request("tcp", SERVICE, TestNetwork.TARGET_PORT))
                    .isInstanceOf(SocketException.class);

            network.node.call(() -> {
                services.sync(() -> List.of(PORT), _ -> false);
                return null;
            });
            assertThat(routes(network)).doesNotContain(SERVICE);

            network.node.call(sync);
            network.node.call(() -> {
                new ServiceCidrRouteInstaller(HOST, SETTINGS.podNetwork(), SETTINGS.networks())
                        .remove();
                return null;
            });
            assertThat(routes(network)).isEqualTo(before);
        }
    }
}
