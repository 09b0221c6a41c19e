package dev.kaptan.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.helpers.KaptanVersion;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.service.bootstrap.BootstrapToken;
import dev.kaptan.standalone.join.BootstrapResourceCreator;
import dev.kaptan.standalone.join.CaCertHash;
import dev.kaptan.standalone.join.JoinException;
import dev.kaptan.standalone.join.NodeJoiner;
import dev.kaptan.standalone.join.TokenDiscovery;
import dev.kaptan.standalone.pki.ControlPlaneKeys;
import dev.kaptan.standalone.pki.NodeCredentials;
import dev.kaptan.standalone.pki.NodeCredentials.CertificateUsage;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestConditionBuilder;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Tests mutual authentication between a joining node and its cluster, and the cases that are
 * rejected.
 */
@Tag("nightly")
class JoinTest {

    @TempDir static Path directory;
    private static InProcessCluster cluster;
    private static BootstrapResourceCreator objects;
    private static String ca;

    @BeforeAll
    static void start() throws Exception {
        cluster =
                InProcessCluster.scripted(
                        directory.resolve("cluster"), ContainerScript.runningForever());
        ca = Files.readString(directory.resolve("cluster/pki/ca.crt"));
        objects = new BootstrapResourceCreator(cluster.client());
        objects.enableJoin(cluster.server().toString(), ca, "10.244.0.0/16", "10.96.0.0/16");
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    /** Creates a token and waits until cluster-info is signed for it. */
    private static BootstrapToken token(Duration ttl) {
        var token = objects.create(ttl, Instant.now(), new SecureRandom());
        TestCluster.await(
                "a signature by " + token,
                () ->
                        cluster.client()
                                .configMaps()
                                .inNamespace("kube-public")
                                .withName("cluster-info")
                                .get()
                                .getData(),
                data -> data.containsKey(BootstrapToken.SIGNATURE_PREFIX + token.id()));
        return token;
    }

    private static TokenDiscovery discovery(BootstrapToken token, String hash) {
        return new TokenDiscovery(cluster.server(), token, new CaCertHash(hash));
    }

    @Test
    void aTokenAndACaHashAuthenticateTheCluster() throws InterruptedException {
        var token = token(Duration.ofHours(1));
        assertThat(discovery(token, CaCertHash.of(ca).text()).certificateAuthority()).isEqualTo(ca);
        assertThatThrownBy(
                        () -> discovery(token, "sha256:" + "0".repeat(64)).certificateAuthority())
                .isInstanceOf(JoinException.class)
                .hasMessageContaining("do not join it");
        var forged = new BootstrapToken(token.id(), "0123456789abcdef");
        assertThatThrownBy(() -> discovery(forged, CaCertHash.of(ca).text()).certificateAuthority())
                .hasMessageContaining("the secret part of the token");
    }

    @Test
    void aVerifiedServerReportsItsRelease() throws InterruptedException {
        var version =
                discovery(token(Duration.ofHours(1)), CaCertHash.of(ca).text()).serverVersion();
        assertThat(version).isEqualTo("v1.37.0+kaptan." + KaptanVersion.CURRENT.text());
    }

    @Test
    void anExpiredTokenIsUnknown() {
        var token = token(Duration.ofHours(1));
        var secret =
                cluster.client()
                        .secrets()
                        .inNamespace("kube-system")
                        .withName(BootstrapToken.SECRET_PREFIX + token.id());
        secret.edit(found -> {
            found.getData().put("expiration", "MTk3MC0wMS0wMVQwMDowMDowMFo="); // 1970
            return found;
        });
        TestCluster.await("its end", secret::get, found -> found == null);
        var late = discovery(token, CaCertHash.of(ca).text());
        TestCluster.await(
                "the end of its signature",
                () -> {
                    try {
                        return late.certificateAuthority();
                    } catch (JoinException rejected) {
                        return rejected.getMessage();
                    } catch (InterruptedException e) {
                        throw new AssertionError(e);
                    }
                },
                response -> response.contains("or has expired: run kaptan token create"));
    }

    /** A user who may join a worker node must not get the keys of the whole cluster. */
    @Test
    void onlyAControlPlaneTokenGetsTheControlPlaneKeys() throws Exception {
        var random = new SecureRandom();
        var key = ControlPlaneKeys.newKey(random);
        var keys = ControlPlaneKeys.read(directory.resolve("cluster"));
        var members = List.of(URI.create("https://192.0.2.1:2379"));
        var invited = token(Duration.ofHours(1));
        objects.uploadKeys(invited, keys.seal(key, random), "kaptan", members);
        var hash = CaCertHash.of(ca);
        var nodeJoiner = new NodeJoiner(directory.resolve("plane"), cluster.server(), "second");

        var invitation = nodeJoiner.fetchControlPlaneData(invited, hash, key);
        assertThat(invitation.keys()).isEqualTo(keys);
        assertThat(invitation.plane().others()).isEqualTo(members);
        assertThat(invitation.plane().joining()).isTrue();

        assertThatThrownBy(() ->
                        nodeJoiner.fetchControlPlaneData(
                                invited, hash, ControlPlaneKeys.newKey(random)))
                .hasMessageContaining("does not match this --token");
        assertThatThrownBy(() ->
                        nodeJoiner.fetchControlPlaneData(token(Duration.ofHours(1)), hash, key))
                .isInstanceOf(JoinException.class)
                .hasMessageContaining("can only join a worker node");
        assertThat(directory.resolve("plane/pki/ca.crt")).doesNotExist();
    }

    /**
     * Approves the request manually; it is not auto-approved, because another node has the same
     * address.
     */
    private static void approveServing() {
        var requests = cluster.client().certificates().v1().certificateSigningRequests();
        try {
            while (true) {
                for (var each : requests.list().getItems()) {
                    if (each.getSpec().getSignerName().equals("kubernetes.io/kubelet-serving")
                            && each.getStatus().getConditions().isEmpty()) {
                        requests.withName(each.getMetadata().getName())
                                .approve(
                                        new CertificateSigningRequestConditionBuilder()
                                                .withType("Approved")
                                                .withStatus("True")
                                                .withReason("Known")
                                                .build());
                    }
                }
                Thread.sleep(100);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aNodeRenewsCertificatesInTheLastMonthAndKeepsWorkingIfThatFails() throws Exception {
        var person = Thread.ofVirtual().start(JoinTest::approveServing);
        try {
            renewsAndWorksOn();
        } finally {
            person.interrupt();
            person.join();
        }
    }

    private static void renewsAndWorksOn() throws Exception {
        var place = directory.resolve("renewing");
        var member =
                new NodeJoiner(place, cluster.server(), "renewing")
                        .join(token(Duration.ofHours(1)), CaCertHash.of(ca));
        var files = new NodeCredentials(place, "renewing");
        var first = Files.readString(files.certificate(CertificateUsage.CLIENT));
        var now = Instant.now();
        assertThat(NodeJoiner.renew(place, member, cluster.server(), now)).isFalse();
        var lastMonth = now.plus(Duration.ofDays(345));
        assertThat(NodeJoiner.renew(place, member, cluster.server(), lastMonth)).isTrue();
        assertThat(files.certificate(CertificateUsage.CLIENT)).content().isNotEqualTo(first);

        var nobody = URI.create("https://127.0.0.1:1");
        files.writeKubeconfig(nobody.toString());
        assertThat(NodeJoiner.renew(place, member, nobody, lastMonth)).isFalse();
        var tooLate = now.plus(Duration.ofDays(400));
        assertThatThrownBy(() -> NodeJoiner.renew(place, member, nobody, tooLate))
                .isInstanceOf(JoinException.class);
    }

    @Test
    void rejectsANodeNameThatIsInUse() {
        var token = token(Duration.ofHours(1));
        TestCluster.await(
                "node-1 is ready",
                () -> cluster.client().nodes().withName("node-1").get().getStatus(),
                status ->
                        status.getConditions().stream()
                                .anyMatch(each ->
                                        each.getType().equals("Ready")
                                                && each.getStatus().equals("True")));
        var twin = new NodeJoiner(directory.resolve("twin"), cluster.server(), "node-1");
        assertThatThrownBy(() -> twin.join(token, CaCertHash.of(ca)))
                .isInstanceOf(JoinException.class)
                .hasMessageContaining("choose another --node-name");
    }

    @Test
    void namesAnUnreachableServerInTheError() {
        var token = new BootstrapToken("abcdef", "0123456789abcdef");
        var nobody =
                new TokenDiscovery(URI.create("https://127.0.0.1:1"), token, CaCertHash.of(ca));
        assertThatThrownBy(nobody::certificateAuthority)
                .hasMessageContaining("https://127.0.0.1:1 does not respond");
    }
}
