package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.PersistentVolumeReader;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.volume.ConfigMapAndSecretProjector.KeySelection;
import dev.kaptan.client.volume.PodVolumeClaims;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;

import java.util.function.BiConsumer;

/** Checks that the objects behind a Pod's volumes exist, without setting the volumes up. */
public record VolumeReferenceChecker(
        ConfigMapAndSecretSource configSource,
        PersistentVolumeReader claims,
        CertificateProjector certificates) {

    /**
     * Admission adds this ConfigMap to every Pod, but a cluster without TLS does not publish it.
     */
    private static final String ROOT_CA = "kube-root-ca.crt";

    /**
     * Checks the volumes that containers use, and reports failures like {@link
     * VolumeManager#prepare}.
     *
     * @throws VolumeException with the message that setting the volume up would give
     */
    public void check(Pod pod, BiConsumer<String, String> warnings) {
        VolumeException.forEachVolume(
                pod,
                warnings,
                volume -> {
                    try {
                        check(pod, volume);
                    } catch (PodConfigException e) {
                        throw PodVolumeClaims.name(pod, volume) == null
                                ? VolumeException.setUp(volume.getName(), e)
                                : VolumeException.unresolved(volume.getName(), e);
                    }
                });
    }

    /**
     * Returns the volume of a {@code fileKeyRef}.
     *
     * @throws PodConfigException if no container mounts it
     */
    public static Volume envFileVolume(Pod pod, String name) {
        return PodAccessors.usedVolumes(pod).stream()
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        PodConfigException.of(
                                "cannot find the volume \"%s\" referenced by FileKeyRef"
                                        .formatted(name)));
    }

    private void check(Pod pod, Volume volume) {
        var sources =
                new ConfigMapAndSecretProjector(configSource, pod.getMetadata().getNamespace());
        var map = volume.getConfigMap();
        var secret = volume.getSecret();
        if (map != null && !ROOT_CA.equals(map.getName())) {
            sources.configMap(
                    new KeySelection(map.getName(), map.getItems(), map.getOptional(), 0));
        } else if (secret != null) {
            sources.secret(
                    new KeySelection(
                            secret.getSecretName(), secret.getItems(), secret.getOptional(), 0));
        } else if (volume.getProjected() != null) {
            for (var source : volume.getProjected().getSources()) {
                check(sources, source);
                checkCertificates(pod, volume, source);
            }
        } else if (volume.getPersistentVolumeClaim() != null || volume.getEphemeral() != null) {
            var resolver = new ClaimResolver(claims);
            resolver.volume(resolver.claim(pod, volume));
        }
    }

    private void checkCertificates(Pod pod, Volume volume, VolumeProjection source) {
        if (source.getClusterTrustBundle() != null) {
            certificates.trustAnchors(source.getClusterTrustBundle());
        } else if (source.getPodCertificate() != null) {
            certificates.credentialFiles(pod, volume, source.getPodCertificate());
        }
    }

    private static void check(ConfigMapAndSecretProjector sources, VolumeProjection projection) {
        var map = projection.getConfigMap();
        var secret = projection.getSecret();
        if (map != null && !ROOT_CA.equals(map.getName())) {
            sources.configMap(
                    new KeySelection(map.getName(), map.getItems(), map.getOptional(), 0));
        } else if (secret != null) {
            sources.secret(
                    new KeySelection(secret.getName(), secret.getItems(), secret.getOptional(), 0));
        }
    }
}
