package dev.kaptan.state.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Tests members that return with the same host name but a new IP address, as StatefulSet Pods do.
 * Connections to the old address get no response and are not refused.
 */
@Tag("nightly")
@EnabledOnOs(value = OS.LINUX, disabledReason = "127.0.0.2 is a loopback address on Linux only")
@Timeout(600)
class ReplacedMembersIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir private Path directory;

    private final List<MemberProcess> members = new ArrayList<>();
    private final List<Closeable> silentSockets = new ArrayList<>();
    private int lastAddress = 1;

    @AfterEach
    void stop() throws IOException {
        members.forEach(MemberProcess::close);
        for (var each : silentSockets) {
            each.close();
        }
    }

    /**
     * Regardless of which member is the leader, each member is needed for the quorum after its
     * replacement.
     */
    @Test
    void twoMembersServeWhileTheThirdIsReplaced() throws Exception {
        for (var name : List.of("a", "b", "c")) {
            var member = new MemberProcess(name, "http://", directory.resolve(name));
            member.useHostsFile(hosts(), nextAddress());
            members.add(member);
        }
        writeHosts();
        for (var member : members) {
            start(member);
        }
        awaitServing();
        for (var member : members) {
            replace(member);
        }
        replace(members.getFirst());
    }

    private void replace(MemberProcess member) throws Exception {
        member.kill();
        var old =
                new ServerSocket(
                        URI.create(member.peerUrl()).getPort(),
                        50,
                        InetAddress.getByName(member.peerIp()));
        silentSockets.add(old);
        old.setSoTimeout((int) TIMEOUT.toMillis());
        silentSockets.add(old.accept());
        awaitServing();
        member.useHostsFile(hosts(), nextAddress());
        writeHosts();
        start(member);
        awaitServing();
    }

    private void start(MemberProcess member) throws IOException {
        member.start(
                members.stream().map(MemberProcess::asPeer).collect(Collectors.joining(",")),
                List.of());
    }

    private void awaitServing() throws Exception {
        for (var member : members.stream().filter(MemberProcess::isRunning).toList()) {
            Polling.await(member.name(), TIMEOUT)
                    .untilAsserted(() -> assertThat(member.canRead()).as(outputs()).isTrue());
        }
    }

    private String outputs() throws IOException {
        var all = new StringBuilder();
        for (var member : members) {
            all.append(member.name()).append(":\n").append(member.output());
        }
        return all.toString();
    }

    private String nextAddress() {
        return "127.0.0." + ++lastAddress;
    }

    private Path hosts() {
        return directory.resolve("hosts");
    }

    private void writeHosts() throws IOException {
        var lines = members.stream().map(each -> each.peerIp() + " " + each.peerHost()).toList();
        var next = Files.write(directory.resolve("hosts.next"), lines);
        Files.move(next, hosts(), StandardCopyOption.ATOMIC_MOVE);
    }
}
