package dev.kaptan.controller.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.controller.simulation.SimulatedCluster;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestBuilder;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;

import org.bouncycastle.asn1.x509.GeneralName;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;

/**
 * Tests a CertificateSigningRequest from creation to signing and cleanup, against the real API
 * server.
 */
class CsrControllerFactoryTest {

    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    private static final String USERS = "kubernetes.io/kube-apiserver-client";
    private static final String NODES = "kubernetes.io/kube-apiserver-client-kubelet";

    private final CsrFixtures requests = new CsrFixtures();
    private ClusterSigningCa authority;
    private SimulatedCluster cluster;

    @BeforeEach
    void start() throws Exception {
        authority = CsrFixtures.authority(NOW);
        cluster =
                new SimulatedCluster(
                        NOW,
                        CsrControllerFactory::approving,
                        CsrControllerFactory::cleaning,
                        context -> CsrControllerFactory.signing(authority, context));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void createCsr(
            String name, String signer, String request, Integer seconds, String... uses) {
        cluster.client
                .resource(
                        new CertificateSigningRequestBuilder()
                                .withNewMetadata()
                                .withName(name)
                                .endMetadata()
                                .withNewSpec()
                                .withSignerName(signer)
                                .withRequest(request)
                                .withExpirationSeconds(seconds)
                                .withUsages(uses)
                                .endSpec()
                                .build())
                .create();
    }

    private CertificateSigningRequest find(String name) {
        return cluster.client.certificates().v1().certificateSigningRequests().withName(name).get();
    }

    private X509Certificate certificate(String name) throws Exception {
        var signed =
                cluster.eventually(
                        name + " is signed",
                        () -> find(name),
                        each -> each.getStatus().getCertificate() != null);
        var pem = Base64.getDecoder().decode(signed.getStatus().getCertificate());
        var certificate =
                (X509Certificate)
                        CertificateFactory.getInstance("X.509")
                                .generateCertificate(new ByteArrayInputStream(pem));
        certificate.verify(authority.certificate().getPublicKey());
        return certificate;
    }

    private void approve(String name) {
        cluster.client.certificates().v1().certificateSigningRequests().withName(name).approve();
    }

    @Test
    void aUserGetsACertificateAfterApproval() throws Exception {
        createCsr("ann", USERS, requests.request("O=team,CN=ann"), 3600, "client auth");
        assertThat(find("ann").getStatus().getConditions()).isEmpty();
        approve("ann");
        var certificate = certificate("ann");
        assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=ann,O=team");
        assertThat(certificate.getNotBefore().toInstant())
                .isEqualTo(NOW.minus(Duration.ofMinutes(5)));
        assertThat(certificate.getNotAfter().toInstant()).isEqualTo(NOW.plusSeconds(3600));
        assertThat(certificate.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
        assertThat(certificate.getBasicConstraints()).isEqualTo(-1);
    }

    @Test
    void aRequestThatItsSignerRejectsFailsWithAReason() throws Exception {
        createCsr("server", USERS, requests.request("CN=server"), null, "server auth");
        approve("server");
        var failed =
                cluster.eventually(
                        "it has failed",
                        () -> find("server").getStatus().getConditions(),
                        conditions -> conditions.size() == 2);
        assertThat(failed.getLast().getReason()).isEqualTo("SignerValidationFailure");
        assertThat(failed.getLast().getMessage())
                .isEqualTo("invalid usage for client certificate: server auth");
    }

    @Test
    void nodesGetTheirOwnCertificatesAutomatically() throws Exception {
        var node = requests.request("O=system:nodes,CN=system:node:n1");
        // A cluster admin may request a node's certificate.
        createCsr("n1", NODES, node, null, "digital signature", "client auth");
        assertThat(certificate("n1").getNotAfter().toInstant())
                .isEqualTo(NOW.plus(Duration.ofDays(365)).minus(Duration.ofMinutes(5)));
        assertThat(find("n1").getStatus().getConditions())
                .singleElement()
                .satisfies(approved -> {
                    assertThat(approved.getReason()).isEqualTo("AutoApproved");
                    assertThat(approved.getMessage())
                            .isEqualTo(
                                    "Auto approving kubelet client certificate after"
                                            + " SubjectAccessReview.");
                    assertThat(approved.getLastUpdateTime()).isEqualTo("2026-01-01T12:00:00Z");
                });
    }

    @Test
    void onlyTheNodeItselfGetsItsServingCertificate() throws Exception {
        var address = new GeneralName(GeneralName.iPAddress, "192.0.2.9");
        createCsr(
                "fake",
                "kubernetes.io/kubelet-serving",
                requests.request("O=system:nodes,CN=system:node:n1", address),
                null,
                "digital signature",
                "server auth");
        createCsr("n1", NODES, nodeRequest(), null, "digital signature", "client auth");
        certificate("n1"); // the approver processes requests in order
        assertThat(find("fake").getStatus().getConditions()).isEmpty();
    }

    /**
     * Clients disagree on which of several common names counts, so the certificate could identify
     * anyone.
     */
    @Test
    void aNodeGetsNoCertificateWithASecondName() throws Exception {
        var names =
                List.of(
                        "CN=kube-apiserver-kubelet-client,O=system:nodes,CN=system:node:n1",
                        "O=system:nodes,CN=admin+CN=system:node:n1");
        for (int i = 0; i < names.size(); i++) {
            var request = requests.request(names.get(i));
            createCsr("double-" + i, NODES, request, null, "digital signature", "client auth");
        }
        createCsr("n1", NODES, nodeRequest(), null, "digital signature", "client auth");
        certificate("n1"); // the approver processes requests in order
        assertThat(find("double-0").getStatus().getConditions()).isEmpty();
        assertThat(find("double-1").getStatus().getConditions()).isEmpty();
    }

    /**
     * Clients trust the cluster's CA, so such a node could impersonate the API server or a webhook.
     */
    @Test
    void aNodeGetsNoServingCertificateForAnotherServersNameOrAddress() throws Exception {
        service("kubernetes", "10.96.0.1");
        service("hook", "10.96.0.77");
        node("other", "2001:db8::7");
        node("nowhere", null);
        for (var name : List.of("n1", "n1.example.org")) {
            assertThat(isForItself(name, "192.0.2.9")).as(name).isTrue();
        }
        for (var name :
                List.of(
                        "kubernetes",
                        "kubernetes.default",
                        "kubernetes.default.svc",
                        "hook.default",
                        "later.shop.svc",
                        "later.shop.svc.cluster.local",
                        "localhost")) {
            assertThat(isForItself(name, "192.0.2.9")).as(name).isFalse();
        }
        for (var address : List.of("10.96.0.77", "127.0.0.1", "2001:db8::7")) {
            assertThat(isForItself("n1", address)).as(address).isFalse();
        }
    }

    private void node(String name, @Nullable String address) {
        cluster.client
                .resource(
                        new NodeBuilder()
                                .withNewMetadata()
                                .withName(name)
                                .endMetadata()
                                .withNewStatus()
                                .addNewAddress(address, "InternalIP")
                                .endStatus()
                                .build())
                .create();
    }

    private void service(String name, String address) {
        cluster.client
                .resource(
                        new ServiceBuilder()
                                .withNewMetadata()
                                .withNamespace("default")
                                .withName(name)
                                .endMetadata()
                                .withNewSpec()
                                .withClusterIP(address)
                                .addNewPort()
                                .withPort(443)
                                .endPort()
                                .endSpec()
                                .build())
                .createOr(NonDeletingOperation::update);
    }

    private boolean isForItself(String node, String address) throws Exception {
        var signed =
                requests.request(
                        "O=system:nodes,CN=system:node:" + node,
                        new GeneralName(GeneralName.dNSName, node),
                        new GeneralName(GeneralName.iPAddress, address));
        var request =
                new CertificateSigningRequestBuilder()
                        .withNewSpec()
                        .withUsername("system:node:" + node)
                        .withGroups("system:nodes")
                        .withRequest(signed)
                        .endSpec()
                        .build();
        return new KubeletServingCsrPolicy(cluster.client)
                .isForItself(request, new CsrState(request).parsedRequest());
    }

    private String nodeRequest() throws Exception {
        return requests.request("O=system:nodes,CN=system:node:n1");
    }

    @Test
    void deletesOldRequests() throws Exception {
        createCsr("signed", USERS, requests.request("CN=a"), null, "client auth");
        createCsr("denied", USERS, requests.request("CN=b"), null, "client auth");
        createCsr("forgotten", USERS, requests.request("CN=c"), null, "client auth");
        approve("signed");
        cluster.client.certificates().v1().certificateSigningRequests().withName("denied").deny();
        certificate("signed");
        awaitRemaining(Duration.ofMinutes(90), List.of("forgotten"));
        awaitRemaining(Duration.ofHours(24), List.of());
    }

    private void awaitRemaining(Duration later, List<String> names) {
        var end = cluster.clock.instant().plus(later);
        cluster.eventually(
                "left are " + names,
                () -> {
                    if (cluster.clock.instant().isBefore(end)) {
                        cluster.clock.advance(Duration.ofMinutes(30));
                    }
                    return SimulatedCluster.names(
                            cluster.client
                                    .certificates()
                                    .v1()
                                    .certificateSigningRequests()
                                    .list()
                                    .getItems());
                },
                names::equals);
    }
}
