package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.CertificateSource;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.helpers.PemBlock;

import io.fabric8.kubernetes.api.model.ClusterTrustBundleProjection;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCertificateProjection;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.certificates.v1.ClusterTrustBundle;

import org.jspecify.annotations.Nullable;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the files of {@code clusterTrustBundle} and {@code podCertificate} sources. Keys are
 * kept in memory only, so a restarted agent requests new certificates.
 */
public final class CertificateProjector {

    private record SourceKey(String podUid, String volume, PodCertificateProjection projection) {}

    private final CertificateSource source;
    private final InstantSource clock;
    private final Map<SourceKey, PodCertificateState> certificates = new ConcurrentHashMap<>();

    public CertificateProjector(CertificateSource source, InstantSource clock) {
        this.source = source;
        this.clock = clock;
    }

    /**
     * Returns the distinct certificates of the selected bundles, in PEM format.
     *
     * @throws PodConfigException if a required bundle does not exist
     */
    String trustAnchors(ClusterTrustBundleProjection projection) {
        List<ClusterTrustBundle> bundles =
                projection.getName() != null
                        ? Stream.ofNullable(source.trustBundle(projection.getName())).toList()
                        : source.trustBundlesOf(projection.getSignerName()).stream()
                                .filter(bundle ->
                                        LabelSelectors.matches(
                                                projection.getLabelSelector(),
                                                bundle.getMetadata().getLabels()))
                                .toList();
        if (bundles.isEmpty() && !Boolean.TRUE.equals(projection.getOptional())) {
            throw projection.getName() != null
                    ? PodConfigException.notFound(
                            "clustertrustbundle.certificates.k8s.io", projection.getName())
                    : PodConfigException.of(
                            "combination of signerName and labelSelector matched zero"
                                    + " ClusterTrustBundles");
        }
        return bundles.stream()
                .flatMap(bundle -> PemBlock.parseAll(bundle.getSpec().getTrustBundle()).stream())
                .map(PemBlock::text)
                .distinct()
                .sorted()
                .collect(Collectors.joining());
    }

    /**
     * Returns the content of each file of a certificate, by path.
     *
     * @throws PodConfigException if the certificate has not been issued
     */
    Map<String, String> credentialFiles(
            Pod pod, Volume volume, PodCertificateProjection projection) {
        var credentials =
                certificates
                        .computeIfAbsent(
                                new SourceKey(PodAccessors.uid(pod), volume.getName(), projection),
                                first -> new PodCertificateState(source))
                        .credentials(pod, projection, clock.instant());
        var files = new TreeMap<String, String>();
        put(files, projection.getCredentialBundlePath(), credentials.key() + credentials.chain());
        put(files, projection.getKeyPath(), credentials.key());
        put(files, projection.getCertificateChainPath(), credentials.chain());
        return files;
    }

    private static void put(Map<String, String> files, @Nullable String path, String content) {
        if (path != null && !path.isEmpty()) {
            files.put(path, content);
        }
    }

    /** Discards the keys of a Pod. */
    public void forget(String uid) {
        certificates.keySet().removeIf(key -> key.podUid().equals(uid));
    }
}
