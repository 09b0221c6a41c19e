package dev.kaptan.standalone.join;

import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.standalone.pki.NodeCredentials;
import dev.kaptan.standalone.pki.NodeCredentials.CertificateUsage;
import dev.kaptan.standalone.pki.NodeCredentials.PendingCertificate;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;

/** Obtains a node's certificates from the cluster through CertificateSigningRequests. */
final class NodeCertificateRequester {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final NodeCredentials files;
    private final String server;
    private final String address;

    /** Creates a requester for a node that the API server reaches at {@code address}. */
    NodeCertificateRequester(NodeCredentials files, String server, String address) {
        this.files = files;
        this.server = server;
        this.address = address;
    }

    /**
     * Requests a certificate and saves it.
     *
     * @param client a client whose user may request it
     * @throws JoinException if the request is rejected or not signed in time
     */
    void obtain(CertificateUsage certificateUsage, KubernetesClient client)
            throws IOException, InterruptedException {
        var pendingCertificate = files.createRequest(certificateUsage, address);
        try {
            var created = client.resource(request(pendingCertificate)).create();
            files.save(pendingCertificate, await(created.getMetadata().getName(), client), server);
        } catch (KubernetesClientException rejected) {
            throw new JoinException(
                    "the cluster rejected the certificate signing request of %s: %s"
                            .formatted(files.node(), FailureMessage.of(rejected)),
                    rejected);
        }
    }

    private static CertificateSigningRequest request(PendingCertificate pendingCertificate) {
        var client = pendingCertificate.certificateUsage() == CertificateUsage.CLIENT;
        var pem = pendingCertificate.request().getBytes(StandardCharsets.US_ASCII);
        return new CertificateSigningRequestBuilder()
                .withNewMetadata()
                .withGenerateName("node-csr-")
                .endMetadata()
                .withNewSpec()
                .withSignerName(
                        client
                                ? "kubernetes.io/kube-apiserver-client-kubelet"
                                : "kubernetes.io/kubelet-serving")
                .withUsages("digital signature", client ? "client auth" : "server auth")
                .withRequest(Base64.getEncoder().encodeToString(pem))
                .endSpec()
                .build();
    }

    private static String await(String name, KubernetesClient client) throws InterruptedException {
        var deadline = Deadline.in(TIMEOUT);
        do {
            var status =
                    client.certificates()
                            .v1()
                            .certificateSigningRequests()
                            .withName(name)
                            .get()
                            .getStatus();
            if (status != null && status.getCertificate() != null) {
                return new String(
                        Base64.getDecoder().decode(status.getCertificate()),
                        StandardCharsets.US_ASCII);
            }
            if (status != null && status.getConditions() != null) {
                for (var condition : status.getConditions()) {
                    if (!condition.getType().equals("Approved")) {
                        throw new JoinException(
                                "the cluster did not sign the certificate of this node (%s): %s"
                                        .formatted(condition.getType(), condition.getMessage()));
                    }
                }
            }
        } while (deadline.pause(POLL_INTERVAL));
        throw new JoinException(
                "the request %1$s was not approved within a minute: check kubectl get csr, approve"
                                .formatted(name)
                        + " it with kubectl certificate approve "
                        + name
                        + " and join again");
    }
}
