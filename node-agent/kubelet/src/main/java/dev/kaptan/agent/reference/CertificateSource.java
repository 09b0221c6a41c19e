package dev.kaptan.agent.reference;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCertificateProjection;
import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundle;
import io.fabric8.kubernetes.api.model.certificates.v1.PodCertificateRequest;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Reads ClusterTrustBundles and requests certificates for Pods. Calls block on the API server. */
public interface CertificateSource {

    @Nullable ClusterTrustBundle trustBundle(String name);

    List<ClusterTrustBundle> trustBundlesOf(String signer);

    /**
     * Creates a PodCertificateRequest and returns its name.
     *
     * @param pkcs10 the DER encoding of a certificate request with the Pod's public key
     */
    String requestCertificate(Pod pod, PodCertificateProjection projection, byte[] pkcs10);

    @Nullable PodCertificateRequest certificateRequest(String namespace, String name);
}
