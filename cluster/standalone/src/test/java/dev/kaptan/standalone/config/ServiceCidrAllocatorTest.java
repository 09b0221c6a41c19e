package dev.kaptan.standalone.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.runtime.host.CidrClaims;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.supervisor.ControlServer;
import dev.kaptan.standalone.supervisor.ControlSocket;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class ServiceCidrAllocatorTest {

    @TempDir Path directory;

    private ServiceCidrAllocator of(String cluster) {
        var claims = new CidrClaims(directory.resolve("claims/service-ranges"));
        return new ServiceCidrAllocator(directory.resolve(cluster), claims);
    }

    /** Returns the progress that choosing the expected network reports to the supervisor. */
    private String chooseReporting(String cluster, ServiceNetwork expected) throws IOException {
        var reported = new StringBuffer();
        var socket =
                new ControlSocket(
                        new DataDirectoryLayout(directory.resolve(cluster)).supervisorSocket());
        try (var _ =
                ControlServer.start(
                        socket,
                        (request, _) -> {
                            reported.append(request.getLast());
                            return List.of();
                        })) {
            assertThat(of(cluster).choose(null)).isEqualTo(expected);
        }
        return reported.toString();
    }

    @Test
    void everyNewClusterGetsItsOwnNetworkAndKeepsIt() throws IOException {
        var first = of("a").choose(null);
        var second = of("b").choose(null);
        assertThat(second.ranges()).doesNotContainAnyElementsOf(first.ranges());
        assertThat(of("a").choose(null)).isEqualTo(first);
        assertThat(chooseReporting("b", second)).isEmpty();
    }

    @Test
    void aRemovedClusterReleasesItsNetwork() throws Exception {
        var first = of("a").choose(null);
        assertThat(of("a").release()).isEqualTo(first.ranges());
        assertThat(of("a").release()).isEmpty();
        assertThat(directory.resolve("claims")).doesNotExist();
        assertThat(of("b").choose(null)).isEqualTo(first);
    }

    /** The addresses are in its certificates, its Services and the environment of its Pods. */
    @Test
    void clustersFromBeforeAllocationKeepTheDefaultRange() throws Exception {
        Files.createDirectories(directory.resolve("a/state/log"));
        Files.createDirectories(directory.resolve("b/pki"));
        Files.createFile(directory.resolve("b/pki/ca.crt"));
        assertThat(chooseReporting("a", ServiceNetwork.DEFAULT)).isEmpty();
        assertThat(chooseReporting("b", ServiceNetwork.DEFAULT))
                .contains("10.96.0.0/16")
                .contains("kaptan reset");
        assertThat(of("b").release()).as("what the first still needs").isEmpty();
    }

    @Test
    void aRestoredClusterHasTheNetworkOfItsBackup() throws Exception {
        var before = of("a").choose(null);
        var backup = ServiceNetwork.from(IpAddress.parseIpv4("10.120.0.0"));
        assertThat(of("a").release()).isEqualTo(before.ranges());
        assertThat(of("a").reserve(backup)).isTrue();
        assertThat(of("a").choose(null)).isEqualTo(backup);
    }
}
