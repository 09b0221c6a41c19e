package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.plugin.cache.ObjectKey;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

class HostPortAllocatorTest {

    private static final ObjectKey OLD = new ObjectKey("default", "old");
    private static final ObjectKey NEW = new ObjectKey("default", "new");
    private static final String LOCALHOST = "127.0.0.1";

    private final Set<Integer> accepting = new HashSet<>();
    private final List<Integer> connections = new ArrayList<>();
    private final Set<String> listening = new HashSet<>();
    private final LinkedHashMap<ObjectKey, HostProxyEndpoint> proxies = new LinkedHashMap<>();
    private final HostPortAllocator allocator =
            new HostPortAllocator(
                    IpFamily.IPV4,
                    port -> connections.add(port.number()) && accepting.contains(port.number()));

    private String claimsOfOld = "";

    HostPortAllocatorTest() {
        proxies.put(OLD, new HostProxyEndpoint(Map.of(80, 1, 443, 2)));
    }

    private HostPortAllocator.Allocation allocate() {
        return allocator.allocate(
                proxies,
                service ->
                        service.equals(OLD)
                                ? AddressClaims.of("1", claimsOfOld)
                                : AddressClaims.of("2", null),
                listening);
    }

    private List<Integer> portsOf(ObjectKey service) {
        return List.of(80, 443, 8080).stream()
                .filter(port ->
                        allocator.addressesOf(service, "tcp", port).anyMatch(LOCALHOST::equals))
                .toList();
    }

    @Test
    void aProgramTakesOnlyItsOwnPortAndAddressAndOnlyWhileItListens() {
        allocator.advertise("192.0.2.1");
        assertThat(allocate().changed()).containsExactly(OLD);
        assertThat(allocate().changed()).isEmpty();

        listening.add("127.0.0.1 . tcp . 80");
        assertThat(allocate().refusals())
                .extracting(HostPortAllocator.Refusal::reason)
                .containsExactly("another program listens there");
        assertThat(portsOf(OLD)).containsExactly(443);
        assertThat(allocator.addressesOf(OLD, "tcp", 80)).containsExactly("192.0.2.1");

        listening.clear();
        assertThat(allocate().changed()).containsExactly(OLD);
        assertThat(portsOf(OLD)).containsExactly(80, 443);
    }

    @Test
    void theOldestGetsAPortAndKeepsItAndTheNextTakesItOver() {
        proxies.put(NEW, new HostProxyEndpoint(Map.of(80, 3, 8080, 4)));
        allocate();
        assertThat(portsOf(NEW)).containsExactly(8080);
        accepting.addAll(List.of(80, 443, 8080)); // by this cluster's own rules

        var old = proxies.remove(OLD);
        assertThat(allocate().changed()).containsExactlyInAnyOrder(OLD, NEW);
        assertThat(portsOf(NEW)).containsExactly(80, 8080);

        accepting.remove(443);
        proxies.putFirst(OLD, old);
        assertThat(allocate().refusals())
                .containsExactly(
                        new HostPortAllocator.Refusal(
                                OLD,
                                new HostPort(LOCALHOST, "tcp", 80),
                                "default/new already uses it"));
        assertThat(portsOf(OLD)).containsExactly(443);
    }

    @Test
    void anotherClusterKeepsAPortUntilItsRulesAreGone() {
        accepting.add(80);
        listening.add("127.0.0.1 . tcp . 443");
        allocate();
        allocate();
        assertThat(portsOf(OLD)).isEmpty();
        assertThat(connections).as("one test, and none of a program").containsExactly(80);
        assertThat(allocator.releaseRedirected()).isFalse();

        accepting.clear();
        assertThat(allocator.releaseRedirected()).isTrue();
        allocate();
        assertThat(portsOf(OLD)).containsExactly(80);
    }

    @Test
    void aPodTakesItsHostPortAtItsAddressAndProtocol() {
        allocator.setPodPorts(
                "uid", List.of(new PodHostPort("tcp", null, 80, "10.211.0.2", 80, null)));
        allocate();
        assertThat(portsOf(OLD)).containsExactly(443);

        allocator.setPodPorts(
                "uid",
                List.of(
                        new PodHostPort("tcp", "127.0.0.2", 80, "10.211.0.2", 80, null),
                        new PodHostPort("udp", null, 443, "10.211.0.2", 80, null)));
        assertThat(allocate().refusals()).isEmpty();
        assertThat(portsOf(OLD)).containsExactly(80, 443);
    }

    @Test
    void afterARestartAPortGoesToTheServiceThatClaimedItFirst() {
        claimsOfOld = "port:443/TCP=3";
        proxies.put(NEW, new HostProxyEndpoint(Map.of(80, 3, 443, 4)));
        allocate();

        assertThat(portsOf(OLD)).containsExactly(80);
        assertThat(portsOf(NEW)).containsExactly(443);
    }
}
