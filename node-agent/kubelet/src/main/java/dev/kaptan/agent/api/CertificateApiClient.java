package dev.kaptan.agent.api;

import dev.kaptan.agent.reference.CertificateSource;
import dev.kaptan.agent.reference.PodConfigException;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCertificateProjection;
import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundle;
import io.fabric8.kubernetes.api.model.certificates.v1.PodCertificateRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.PodCertificateRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.util.Base64;
import java.util.List;
import java.util.Objects;

/**
 * Reads ClusterTrustBundles and creates PodCertificateRequests through the API server, without
 * caching.
 */
public record CertificateApiClient(KubernetesClient client) implements CertificateSource {

    @Override
    public @Nullable ClusterTrustBundle trustBundle(String name) {
        return client.resources(ClusterTrustBundle.class).withName(name).get();
    }

    @Override
    public List<ClusterTrustBundle> trustBundlesOf(String signer) {
        return client.resources(ClusterTrustBundle.class)
                .withField("spec.signerName", signer)
                .list()
                .getItems();
    }

    @Override
    public String requestCertificate(Pod pod, PodCertificateProjection projection, byte[] pkcs10) {
        var meta = pod.getMetadata();
        String account =
                Objects.requireNonNullElse(pod.getSpec().getServiceAccountName(), "default");
        String node = pod.getSpec().getNodeName();
        var request =
                new PodCertificateRequestBuilder()
                        .withNewMetadata()
                        .withNamespace(meta.getNamespace())
                        .withGenerateName("req-")
                        .addNewOwnerReference()
                        .withApiVersion("v1")
                        .withKind("Pod")
                        .withName(meta.getName())
                        .withUid(meta.getUid())
                        .endOwnerReference()
                        .endMetadata()
                        .withNewSpec()
                        .withSignerName(projection.getSignerName())
                        .withPodName(meta.getName())
                        .withPodUID(meta.getUid())
                        .withServiceAccountName(account)
                        .withServiceAccountUID(
                                uid(
                                        client.serviceAccounts()
                                                .inNamespace(meta.getNamespace())
                                                .withName(account)
                                                .get(),
                                        "serviceaccount",
                                        account))
                        .withNodeName(node)
                        .withNodeUID(uid(client.nodes().withName(node).get(), "node", node))
                        .withMaxExpirationSeconds(projection.getMaxExpirationSeconds())
                        .withUnverifiedUserAnnotations(projection.getUserAnnotations())
                        .withStubPKCS10Request(Base64.getEncoder().encodeToString(pkcs10))
                        .endSpec()
                        .build();
        return client.resource(request).create().getMetadata().getName();
    }

    private static String uid(@Nullable HasMetadata object, String resource, String name) {
        if (object == null) {
            throw PodConfigException.notFound(resource, name);
        }
        return object.getMetadata().getUid();
    }

    @Override
    public @Nullable PodCertificateRequest certificateRequest(String namespace, String name) {
        return client.resources(PodCertificateRequest.class)
                .inNamespace(namespace)
                .withName(name)
                .get();
    }
}
