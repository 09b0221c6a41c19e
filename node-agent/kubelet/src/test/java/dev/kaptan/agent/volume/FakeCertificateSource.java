package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.CertificateSource;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCertificateProjection;
import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundle;
import io.fabric8.kubernetes.api.model.certificates.v1.PodCertificateRequest;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Holds ClusterTrustBundles and PodCertificateRequests in memory. */
final class FakeCertificateSource implements CertificateSource {

    final List<ClusterTrustBundle> bundles = new ArrayList<>();
    final Map<String, PodCertificateRequest> requests = new HashMap<>();

    /** The number of requests so far, which is also the name of the newest. */
    int created;

    @Override
    public @Nullable ClusterTrustBundle trustBundle(String name) {
        return bundles.stream()
                .filter(each -> each.getMetadata().getName().equals(name))
                .findFirst()
                .orElse(null);
    }

    @Override
    public List<ClusterTrustBundle> trustBundlesOf(String signer) {
        return bundles.stream()
                .filter(each -> signer.equals(each.getSpec().getSignerName()))
                .toList();
    }

    @Override
    public String requestCertificate(Pod pod, PodCertificateProjection projection, byte[] pkcs10) {
        String name = String.valueOf(++created);
        requests.put(name, new PodCertificateRequest());
        return name;
    }

    @Override
    public @Nullable PodCertificateRequest certificateRequest(String namespace, String name) {
        return requests.get(name);
    }
}
