package dev.kaptan.cli.cluster;

import dev.kaptan.cli.join.BootstrapResources;
import dev.kaptan.cli.join.CaCertHash;
import dev.kaptan.cli.join.JoinException;
import dev.kaptan.cli.join.NodeJoiner;
import dev.kaptan.cli.join.TokenDiscovery;
import dev.kaptan.cli.pki.ControlPlaneKeys;
import dev.kaptan.cli.pki.NodeCredentials;
import dev.kaptan.cli.pki.NodeCredentials.CertificateUsage;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.service.bootstrap.BootstrapToken;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;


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

/** How a joining machine and its cluster prove themselves, and what is refused. */
@Tag("proof")
class JoinTest {

    @TempDir static Path directory;
    private static InMemoryCluster cluster;
    private static BootstrapResources objects;
    private static String ca;

    @BeforeAll
    static void start() throws Exception {
        cluster = new InMemoryCluster(directory.resolve("cluster"), ContainerScript.runningForever());
        ca = Files.readString(directory.resolve("cluster/pki/ca.crt"));
        objects = new BootstrapResources(cluster.client());
        objects.open(cluster.server().toString(), ca, "10.244.0.0/16", "10.96.0.0/16");
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    /** Returns once the cluster has signed for it. */
    private static BootstrapToken token(Duration life) {
        var token = objects.create(life, Instant.now(), new SecureRandom());
        InMemoryCluster.await(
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
    void aTokenAndAHashProveTheCluster() throws InterruptedException {
        var token = token(Duration.ofHours(1));
        assertThat(discovery(token, CaCertHash.of(ca).text()).certificateAuthority()).isEqualTo(ca);
        assertThatThrownBy(
                        () -> discovery(token, "sha256:" + "0".repeat(64)).certificateAuthority())
                .isInstanceOf(JoinException.class)
                .hasMessageContaining("do not join it");
        var forged = new BootstrapToken(token.id(), "0123456789abcdef");
        assertThatThrownBy(() -> discovery(forged, CaCertHash.of(ca).text()).certificateAuthority())
                .hasMessageContaining("is wrong behind its dot");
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
        InMemoryCluster.await("its end", secret::get, found -> found == null);
        var late = discovery(token, CaCertHash.of(ca).text());
        InMemoryCluster.await(
                "the end of its signature",
                () -> {
                    try {
                        return late.certificateAuthority();
                    } catch (JoinException refused) {
                        return refused.getMessage();
                    } catch (InterruptedException e) {
                        throw new AssertionError(e);
                    }
                },
                answer -> answer.contains("or it has expired: ./kaptan token create"));
    }

    /** Whoever may run Pods on a machine of his own must not get the keys of all. */
    @Test
    void onlyATokenForItGetsTheKeysOfTheControlPlane() throws Exception {
        var random = new SecureRandom();
        var key = ControlPlaneKeys.newKey(random);
        var keys = ControlPlaneKeys.read(directory.resolve("cluster"));
        var members = List.of(URI.create("https://192.0.2.1:2379"));
        var invited = token(Duration.ofHours(1));
        objects.share(invited, keys.seal(key, random), "kaptan", members);
        var hash = CaCertHash.of(ca);
        var joining = new NodeJoiner(directory.resolve("plane"), cluster.server(), "second");

        var invitation = joining.invitation(invited, hash, key);
        assertThat(invitation.keys()).isEqualTo(keys);
        assertThat(invitation.plane().others()).isEqualTo(members);
        assertThat(invitation.plane().joining()).isTrue();

        assertThatThrownBy(() -> joining.invitation(invited, hash, ControlPlaneKeys.newKey(random)))
                .hasMessageContaining("does not belong to this --token");
        assertThatThrownBy(() -> joining.invitation(token(Duration.ofHours(1)), hash, key))
                .isInstanceOf(JoinException.class)
                .hasMessageContaining("as a node alone");
        assertThat(directory.resolve("plane/pki/ca.crt")).doesNotExist();
    }

    /** As people do: the cluster does not by itself, as another node has the same address. */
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
    void aNodeGetsNewCertificatesInTheLastMonthAndWorksOnWithoutThem() throws Exception {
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
    void aNameThatIsTakenIsRefused() {
        var token = token(Duration.ofHours(1));
        InMemoryCluster.await(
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
    void aServerThatDoesNotAnswerIsNamed() {
        var token = new BootstrapToken("abcdef", "0123456789abcdef");
        var nobody = new TokenDiscovery(URI.create("https://127.0.0.1:1"), token, CaCertHash.of(ca));
        assertThatThrownBy(nobody::certificateAuthority)
                .hasMessageContaining("https://127.0.0.1:1 does not answer");
    }
}
