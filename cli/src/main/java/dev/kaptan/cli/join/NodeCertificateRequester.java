package dev.kaptan.cli.join;

import dev.kaptan.cli.pki.NodeCredentials;
import dev.kaptan.cli.pki.NodeCredentials.CertificateUsage;
import dev.kaptan.cli.pki.NodeCredentials.PendingCertificate;
import dev.kaptan.client.meta.FailureMessage;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;

/** Gets the certificates of a node from the cluster, by CertificateSigningRequests. */
final class NodeCertificateRequester {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final NodeCredentials files;
    private final String server;
    private final String address;

    /**
     * @param address where the API server reaches the node
     */
    NodeCertificateRequester(NodeCredentials files, String server, String address) {
        this.files = files;
        this.server = server;
        this.address = address;
    }

    /**
     * Orders a certificate and keeps it.
     * @param client of a user who may ask for it
     * @throws JoinException where the cluster refuses or nobody signs
     */
    void get(CertificateUsage purpose, KubernetesClient client) throws IOException, InterruptedException {
        var order = files.order(purpose, address);
        try {
            var created = client.resource(request(order)).create();
            files.keep(order, await(created.getMetadata().getName(), client), server);
        } catch (KubernetesClientException refused) {
            throw new JoinException(
                    "the cluster takes no request for a certificate of %s: %s"
                            .formatted(files.node(), FailureMessage.of(refused)),
                    refused);
        }
    }

    private static CertificateSigningRequest request(PendingCertificate order) {
        var client = order.purpose() == CertificateUsage.CLIENT;
        var pem = order.request().getBytes(StandardCharsets.US_ASCII);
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
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() < end) {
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
                                "the cluster signs no certificate for this machine (%s): %s"
                                        .formatted(condition.getType(), condition.getMessage()));
                    }
                }
            }
            Thread.sleep(PAUSE);
        }
        throw new JoinException(
                "nobody has approved the request %1$s within a minute: look at kubectl get csr, allow"
                                .formatted(name)
                        + " it with kubectl certificate approve "
                        + name
                        + " and join again");
    }
}
