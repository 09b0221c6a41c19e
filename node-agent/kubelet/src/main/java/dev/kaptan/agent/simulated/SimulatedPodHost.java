package dev.kaptan.agent.simulated;

import dev.kaptan.agent.api.ApiConfigMapAndSecretSource;
import dev.kaptan.agent.api.ApiPersistentVolumeReader;
import dev.kaptan.agent.api.CertificateApiClient;
import dev.kaptan.agent.api.DraApiClient;
import dev.kaptan.agent.device.DraApi;
import dev.kaptan.agent.device.ResourceClaimValidator;
import dev.kaptan.agent.image.ImageName;
import dev.kaptan.agent.image.ImagePullException;
import dev.kaptan.agent.image.ImagePuller;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.volume.CertificateProjector;
import dev.kaptan.agent.volume.ContainerMountResolver;
import dev.kaptan.agent.volume.VolumeOperationListener;
import dev.kaptan.agent.volume.VolumeReferenceChecker;
import dev.kaptan.agent.worker.PodHost;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.Sandbox;

import io.fabric8.kubernetes.api.model.FileKeySelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * A host without disk or drivers. A Pod still waits for the ConfigMaps, Secrets, certificates and
 * claims that it refers to. Every image is present unless the script says otherwise.
 */
public final class SimulatedPodHost implements PodHost {

    /** The user of every image. It is not root, so that {@code runAsNonRoot} is satisfied. */
    private static final String IMAGE_USER = "65532";

    /** The plugin name in metrics. All volumes of a Pod count as one operation. */
    private static final String VOLUME_PLUGIN = "simulated";

    private final ContainerRuntime runtime;
    private final PodScript script;
    private final VolumeReferenceChecker volumes;
    private final VolumeOperationListener listener;
    private final DraApi claims;

    /** The Pods whose volumes are set up. Later changes to their sources do not stop them. */
    private final Set<String> prepared = ConcurrentHashMap.newKeySet();

    public SimulatedPodHost(
            String node,
            KubernetesClient client,
            ContainerRuntime runtime,
            PodScript script,
            VolumeOperationListener listener,
            InstantSource clock) {
        this.runtime = runtime;
        this.script = script;
        this.listener = listener;
        volumes =
                new VolumeReferenceChecker(
                        new ApiConfigMapAndSecretSource(client),
                        new ApiPersistentVolumeReader(client),
                        new CertificateProjector(new CertificateApiClient(client), clock));
        claims = new DraApiClient(client, node);
    }

    @Override
    public void prepareVolumes(
            Pod pod, PodAddresses addresses, BiConsumer<String, String> warnings) {
        var uid = PodAccessors.uid(pod);
        if (prepared.contains(uid)) {
            return;
        }
        long start = System.nanoTime();
        try {
            volumes.check(pod, warnings);
            prepared.add(uid);
        } finally {
            var took = Duration.ofNanos(System.nanoTime() - start);
            listener.onAttempt(VOLUME_PLUGIN, took, prepared.contains(uid));
        }
    }

    @Override
    public void prepareDevices(Pod pod) throws IOException {
        ResourceClaimValidator.requireUsable(pod, claims);
    }

    @Override
    public Image ensureImage(Pod pod, PodContainer container, BiConsumer<String, String> events) {
        var reference = container.image();
        new ImageName(reference).requireValid();
        var failure = script.of(pod, container).pullFailure();
        if (failure != null) {
            events.accept("Pulling", "Pulling image \"%s\"".formatted(reference));
            throw ImagePullException.of("ErrImagePull", failure);
        }
        var image = runtime.pullImage(reference, null);
        events.accept("Pulled", ImagePuller.alreadyPresent(reference));
        return new Image(
                image.id(), image.tags(), image.digests(), image.sizeBytes(), IMAGE_USER, null);
    }

    @Override
    public boolean owns(String uid) {
        return true;
    }

    @Override
    public Set<String> uids() {
        return Set.copyOf(prepared);
    }

    @Override
    public void remove(String uid) {
        prepared.remove(uid);
        volumes.certificates().forget(uid);
    }

    @Override
    public boolean volumesNeedRefresh(Pod pod) {
        return false;
    }

    @Override
    public void refreshVolumes(
            Pod pod, PodAddresses addresses, BiConsumer<String, String> warnings) {}

    @Override
    public List<String> volumeSourceVersions(Pod pod) {
        return List.of();
    }

    @Override
    public void releaseVolumes(String uid) {}

    @Override
    public void releaseDevices(String uid) {}

    @Override
    public void ensureImageVolume(Pod pod, Volume volume, BiConsumer<String, String> events) {}

    @Override
    public List<String> writeManagedFiles(Pod pod, Sandbox sandbox) {
        return List.of();
    }

    @Override
    public List<Mount> mounts(
            Pod pod, PodContainer container, int attempt, Map<String, String> env) {
        boolean complete =
                container.spec().getEnv().stream()
                        .noneMatch(each ->
                                each.getValueFrom() != null
                                        && each.getValueFrom().getFileKeyRef() != null);
        if (complete) { // env files are not read
            container
                    .spec()
                    .getVolumeMounts()
                    .forEach(mount -> ContainerMountResolver.subPath(mount, env));
        }
        return List.of();
    }

    @Override
    public @Nullable String readEnvFile(Pod pod, FileKeySelector selector) {
        VolumeReferenceChecker.envFileVolume(pod, selector.getVolumeName());
        return null;
    }

    @Override
    public ContainerSpec addDevices(ContainerSpec spec, Pod pod, PodContainer container) {
        return spec;
    }

    @Override
    public String terminationMessage(Container container) {
        return "";
    }
}
