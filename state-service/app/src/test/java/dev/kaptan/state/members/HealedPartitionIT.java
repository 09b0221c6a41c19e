package dev.kaptan.state.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.PartitioningProxy;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Tests members whose connections stay silent after a partition. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "127.0.0.2 is a loopback address on Linux only")
@Tag("nightly")
class HealedPartitionIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Long enough for the members to notice. TCP itself recovers quickly from a shorter one. */
    private static final Duration PARTITION = Duration.ofSeconds(8);

    private static final String PROXY_IP = "127.0.0.2";

    @TempDir private Path directory;

    private final List<MemberProcess> members = new ArrayList<>();
    private final List<PartitioningProxy> proxies = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        members.forEach(MemberProcess::close);
        for (var proxy : proxies) {
            proxy.close();
        }
    }

    @Test
    void allMembersServeAgainOverNewConnections() throws Exception {
        startMembers();
        awaitServing();

        proxies.forEach(PartitioningProxy::partition);
        Thread.sleep(PARTITION);
        assertThat(members.getFirst().canRead()).isFalse();
        proxies.forEach(PartitioningProxy::heal);

        awaitServing();
    }

    private void startMembers() throws IOException {
        var hosts = directory.resolve("hosts");
        for (var name : List.of("a", "b", "c")) {
            var member = new MemberProcess(name, "http://", directory.resolve(name));
            member.useHostsFile(hosts, "127.0.0.1");
            members.add(member);
            int port = URI.create(member.peerUrl()).getPort();
            proxies.add(
                    new PartitioningProxy(
                            new InetSocketAddress(PROXY_IP, port),
                            new InetSocketAddress(member.peerIp(), port)));
        }
        Files.write(hosts, members.stream().map(each -> PROXY_IP + " " + each.peerHost()).toList());
        var cluster = members.stream().map(MemberProcess::asPeer).collect(Collectors.joining(","));
        for (var member : members) {
            member.start(cluster, List.of());
        }
    }

    private void awaitServing() {
        for (var member : members) {
            Polling.await(member.name(), TIMEOUT)
                    .untilAsserted(() -> assertThat(member.canRead()).as(member.output()).isTrue());
        }
    }
}
