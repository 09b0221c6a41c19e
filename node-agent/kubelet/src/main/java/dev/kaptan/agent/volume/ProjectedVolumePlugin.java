package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodConfigException;

import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;

/**
 * The {@code projected} volume plugin: files from several sources, including tokens, in one
 * directory.
 */
final class ProjectedVolumePlugin extends AtomicWriterVolumePlugin {
    private static final int SECRET_MODE = 0600;
    private static final long DEFAULT_TOKEN_SECONDS = 3600;

    private final DownwardApiProjector fields;
    private final ProjectedTokenCache tokens;
    private final CertificateProjector certificates;

    ProjectedVolumePlugin(
            PodDirectories directories,
            DownwardApiProjector fields,
            ProjectedTokenCache tokens,
            CertificateProjector certificates) {
        super(directories);
        this.fields = fields;
        this.tokens = tokens;
        this.certificates = certificates;
    }

    @Override
    public String directory() {
        return "kubernetes.io~projected";
    }

    @Override
    public boolean handles(Volume volume) {
        return volume.getProjected() != null;
    }

    @Override
    boolean isConfidential(Volume volume) {
        return volume.getProjected().getSources().stream()
                .anyMatch(
                        source -> source.getSecret() != null || source.getPodCertificate() != null);
    }

    @Override
    List<VolumeFile> files(VolumeSetupContext setup) {
        var projected = setup.volume().getProjected();
        int mode = mode(projected.getDefaultMode());
        var files = new ArrayList<VolumeFile>();
        var errors = new LinkedHashSet<String>();
        long bytes = 0;
        for (var source : projected.getSources()) {
            List<VolumeFile> more = List.of();
            try {
                more = files(setup, source, mode);
            } catch (PodConfigException e) {
                errors.add(e.getMessage());
            }
            bytes = VolumeFile.addChecked(bytes, more);
            files.addAll(more);
        }
        if (!errors.isEmpty()) {
            throw PodConfigException.of(errors.size() == 1 ? errors.getFirst() : errors.toString());
        }
        return files;
    }

    private List<VolumeFile> files(VolumeSetupContext setup, VolumeProjection source, int mode) {
        if (source.getServiceAccountToken() != null) {
            return List.of(token(setup, source.getServiceAccountToken(), mode));
        }
        if (source.getConfigMap() != null) {
            var map = source.getConfigMap();
            return setup.sources()
                    .configMap(
                            new ConfigMapAndSecretProjector.KeySelection(
                                    map.getName(), map.getItems(), map.getOptional(), mode));
        }
        if (source.getSecret() != null) {
            var secret = source.getSecret();
            return setup.sources()
                    .secret(
                            new ConfigMapAndSecretProjector.KeySelection(
                                    secret.getName(),
                                    secret.getItems(),
                                    secret.getOptional(),
                                    mode));
        }
        if (source.getDownwardAPI() != null) {
            return fields.of(setup, source.getDownwardAPI().getItems(), mode);
        }
        if (source.getClusterTrustBundle() != null) {
            var bundle = source.getClusterTrustBundle();
            return List.of(
                    credential(setup, bundle.getPath(), certificates.trustAnchors(bundle), mode));
        }
        if (source.getPodCertificate() != null) {
            return certificates
                    .credentialFiles(setup.pod(), setup.volume(), source.getPodCertificate())
                    .entrySet()
                    .stream()
                    .map(file -> credential(setup, file.getKey(), file.getValue(), mode))
                    .toList();
        }
        throw PodConfigException.of(
                "this source of a projected volume is not supported by this node");
    }

    private VolumeFile token(
            VolumeSetupContext setup, ServiceAccountTokenProjection source, int mode) {
        long seconds =
                Objects.requireNonNullElse(source.getExpirationSeconds(), DEFAULT_TOKEN_SECONDS);
        var token = tokens.request(setup.pod(), source.getAudience(), seconds).value();
        return credential(setup, source.getPath(), token, mode);
    }

    /**
     * Creates the file of a token, key or trust bundle. If all containers run as one user, that
     * user owns it. If the user or fsGroup is known, only they can read it, regardless of the
     * volume's mode (kubernetes/kubernetes#82573).
     */
    private static VolumeFile credential(
            VolumeSetupContext setup, String path, String content, int mode) {
        var owner = PodRunAsUser.of(setup.pod());
        return new VolumeFile(
                path,
                content.getBytes(StandardCharsets.UTF_8),
                owner == null && FsGroupPermissions.of(setup.pod()) == null ? mode : SECRET_MODE,
                owner);
    }

    @Override
    public List<String> sourceVersions(ConfigMapAndSecretProjector sources, Volume volume) {
        var versions = new ArrayList<String>();
        for (var source : volume.getProjected().getSources()) {
            if (source.getConfigMap() != null) {
                versions.add(sources.configMapVersion(source.getConfigMap().getName()));
            }
            if (source.getSecret() != null) {
                versions.add(sources.secretVersion(source.getSecret().getName()));
            }
        }
        return versions;
    }
}
