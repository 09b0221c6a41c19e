package dev.kaptan.state.members;

import static dev.kaptan.state.members.MutualTlsCluster.await;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.Etcdctl;
import dev.kaptan.state.Etcdctl.Release;
import dev.kaptan.state.TestPki;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;

/**
 * Tests that processes and clients outside the cluster are rejected and do not disturb any member.
 */
@Tag("nightly")
@EnabledIf(
        value = "dev.kaptan.state.Etcdctl#bothInstalled",
        disabledReason = "no etcdctl 3.4 and 3.5; tools/install-test-tools installs them")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class UnauthorizedPeersAndClientsIT {

    private Path directory;
    private MutualTlsCluster members;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        directory = folder;
        members = new MutualTlsCluster(folder, "a", "b", "c");
        members.awaitReady(Release.V3_5);
    }

    @AfterAll
    void stop() {
        if (members != null) {
            members.close();
        }
    }

    @AfterEach
    void assertMembersStillServe() throws Exception {
        for (var member : members.all()) {
            var client = members.client(Release.V3_5, member);
            assertThat(client.run("put", "x", "1")).isEqualTo("OK\n");
            assertThat(client.run("get", "x", "--print-value-only")).isEqualTo("1\n");
            assertThat(client.run("member", "list").lines()).hasSize(3);
        }
    }

    /**
     * The impostor claims to be b and knows the other members' addresses, but uses a different CA.
     */
    @Test
    void membersIgnoreAPeerWithACertificateFromAnotherCa() throws Exception {
        var others = new TestPki(Files.createDirectory(directory.resolve("other-ca")));
        var impostor = members.create("b");
        members.start(
                impostor, initialClusterWith(impostor), MutualTlsCluster.certificates(others));
        await(
                "it serves",
                () -> clientOf(impostor, others).run("endpoint", "status").contains("3.5.30"));
        var requested = clientOf(impostor, others).with("--command-timeout=4s");
        assertThat(requested.run("put", "x", "stranger's")).contains("Error: ");
        assertThat(requested.run("endpoint", "status")).contains("etcdserver: no leader");
        impostor.kill();
    }

    @Test
    void aMemberOfAnotherClusterReportsTheMismatchAndExits() throws Exception {
        var impostor = members.create("b");
        var settings = new ArrayList<>(MutualTlsCluster.certificates(members.pki()));
        settings.add("--kaptan.state.cluster-token=another");
        members.start(impostor, initialClusterWith(impostor), settings);
        assertThat(impostor.awaitExit()).isEqualTo(1);
        assertThat(impostor.output())
                .contains("kaptan.state.initial-cluster: ")
                .contains("belongs to another cluster")
                .contains("use the cluster-token and peers of the same cluster");
    }

    @Test
    void aMemberThatLostItsDataReportsThatItMustBeReplaced() throws Exception {
        var impostor = members.create("b");
        members.start(
                impostor,
                initialClusterWith(impostor),
                MutualTlsCluster.certificates(members.pki()));
        assertThat(impostor.awaitExit()).isEqualTo(1);
        assertThat(impostor.output()).contains("its data is not here: remove that member");
    }

    @Test
    void aMemberThatWasNotAddedReportsIt() throws Exception {
        var impostor = members.create("d");
        members.join(impostor);
        assertThat(impostor.awaitExit()).isEqualTo(1);
        assertThat(impostor.output())
                .contains("no member with the peer address")
                .contains("etcdctl member add");
    }

    @Test
    void aClientNeedsACertificateFromTheTrustedCa() throws Exception {
        var wrong = new TestPki(Files.createDirectory(directory.resolve("client-ca")));
        var nobody =
                new Etcdctl(
                        Release.V3_5,
                        "--endpoints=" + members.all().getFirst().endpoint(),
                        "--cacert=" + members.pki().file("ca.crt"),
                        "--command-timeout=2s");
        assertThat(nobody.run("get", "x")).contains("Error: context deadline exceeded");
        var somebodyElse =
                nobody.with(
                        "--cert=" + wrong.file("client.crt"), "--key=" + wrong.file("client.key"));
        assertThat(somebodyElse.run("get", "x")).contains("Error: context deadline exceeded");
    }

    /**
     * Returns {@code initial-cluster} with the given process replacing the real member of that
     * name.
     */
    private String initialClusterWith(MemberProcess impostor) {
        var peers = new ArrayList<String>();
        for (var member : members.all()) {
            peers.add(member.name().equals(impostor.name()) ? impostor.asPeer() : member.asPeer());
        }
        return String.join(",", peers);
    }

    private static Etcdctl clientOf(MemberProcess member, TestPki pki) {
        return new Etcdctl(
                Release.V3_5,
                "--endpoints=" + member.endpoint(),
                "--cacert=" + pki.file("ca.crt"),
                "--cert=" + pki.file("client.crt"),
                "--key=" + pki.file("client.key"));
    }
}
