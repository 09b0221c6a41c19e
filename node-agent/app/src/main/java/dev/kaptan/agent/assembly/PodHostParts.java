package dev.kaptan.agent.assembly;

import dev.kaptan.agent.api.ApiPersistentVolumeReader;
import dev.kaptan.agent.api.CertificateApiClient;
import dev.kaptan.agent.api.InformerConfigMapAndSecretWatcher;
import dev.kaptan.agent.api.TokenRequestClient;
import dev.kaptan.agent.config.AgentProperties;
import dev.kaptan.agent.host.HelperContainerHostAccess;
import dev.kaptan.agent.image.ImageOwnership;
import dev.kaptan.agent.image.ImagePullRecords;
import dev.kaptan.agent.image.ImagePuller;
import dev.kaptan.agent.image.LocalImageSource;
import dev.kaptan.agent.metrics.VolumeMountMetrics;
import dev.kaptan.agent.reference.ResourceFieldResolver;
import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.SimulatedPodHost;
import dev.kaptan.agent.volume.CertificateProjector;
import dev.kaptan.agent.volume.ClusterDnsSettings;
import dev.kaptan.agent.volume.ContainerMountResolver;
import dev.kaptan.agent.volume.ImageVolumeStore;
import dev.kaptan.agent.volume.KubeletManagedFileWriter;
import dev.kaptan.agent.volume.NodeMountParents;
import dev.kaptan.agent.volume.PodDirectories;
import dev.kaptan.agent.volume.ProjectedTokenCache;
import dev.kaptan.agent.volume.RecursiveReadOnlyResolver;
import dev.kaptan.agent.volume.VolumeBackends;
import dev.kaptan.agent.volume.VolumeManager;
import dev.kaptan.agent.worker.LocalPodHost;
import dev.kaptan.agent.worker.PodHost;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.docker.DockerLogins;
import dev.kaptan.runtime.docker.OuterEngine;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.embedded.LocalImageImporter;
import dev.kaptan.runtime.host.PrivateDirectories;
import dev.kaptan.service.Cleanups;

import io.fabric8.kubernetes.api.model.Quantity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Wires what a Pod needs on the host: directories, images, volumes and devices. */
final class PodHostParts {
    private static final List<String> PRIVATE =
            List.of("pods", "volumes", "snapshots", "image-volumes", "devices");

    final PodDirectories directories;
    final ResourceFieldResolver resources;
    final ImageOwnership imageOwnership;
    final ImageVolumeStore imageVolumes;
    final InformerConfigMapAndSecretWatcher configWatcher;
    final PluginParts plugins;
    final VolumeManager volumes;
    final PodHost podHost;

    PodHostParts(AgentContext context, RuntimeParts base, HostNetwork network, Cleanups cleanups) {
        var properties = context.properties();
        var data = properties.dataDir();
        var client = context.client();
        var clock = context.clock();
        directories = podDirectories(properties, base.runtime, cleanups);
        resources = new ResourceFieldResolver(() -> allocatable(base.node));

        imageOwnership = new ImageOwnership(data, properties.engineDir() != null);
        var images =
                new ImagePuller(
                        base.runtime,
                        base.configSource,
                        imageOwnership,
                        new ImagePullRecords(base.runtime, properties.pullRecords()),
                        localImages(properties, base.runtime, cleanups),
                        properties.registryLogins().stream().map(DockerLogins::new).toList(),
                        clock);
        var pressure = context.settings().eviction().pressure();
        imageVolumes =
                new ImageVolumeStore(
                        base.runtime,
                        images,
                        directories,
                        data.resolve("image-volumes"),
                        bytes -> !pressure.isLowOnDisk(data, bytes));

        var tokens = new ProjectedTokenCache(new TokenRequestClient(client, clock), clock);
        var mountMetrics = new VolumeMountMetrics(context.meters());
        configWatcher = new InformerConfigMapAndSecretWatcher(client);
        cleanups.add(configWatcher);
        plugins = new PluginParts(context, base, tokens, cleanups);
        volumes =
                new VolumeManager(
                        directories,
                        base.configSource,
                        configWatcher,
                        new VolumeBackends(
                                resources,
                                tokens,
                                new CertificateProjector(new CertificateApiClient(client), clock),
                                new ApiPersistentVolumeReader(client),
                                plugins.csiVolumes,
                                imageVolumes),
                        mountMetrics);

        if (properties.simulated()) {
            podHost =
                    new SimulatedPodHost(
                            properties.nodeName(),
                            client,
                            base.runtime,
                            PodScript.NONE,
                            mountMetrics,
                            clock);
        } else {
            var files =
                    new KubeletManagedFileWriter(
                            directories,
                            Path.of("/etc"),
                            () ->
                                    new ClusterDnsSettings(
                                            network.dnsServers(properties.clusterDns()),
                                            properties.clusterDomain(),
                                            properties.addresses()));
            var mounts =
                    new ContainerMountResolver(
                            volumes,
                            directories,
                            files,
                            new RecursiveReadOnlyResolver(base.runtime::info, base.classes),
                            () -> base.runtime.imageDirectory() != null);
            podHost =
                    new LocalPodHost(
                            directories,
                            volumes,
                            files,
                            mounts,
                            images,
                            imageVolumes,
                            plugins.devices,
                            plugins.devicePlugins,
                            configWatcher);
        }
    }

    private static PodDirectories podDirectories(
            AgentProperties properties, ContainerRuntime runtime, Cleanups cleanups) {
        var data = properties.dataDir();
        try {
            Files.createDirectories(data);
            restrictAccess(properties);
            var helper =
                    properties.simulated()
                            ? null
                            : HelperContainerHostAccess.forVolumes(runtime, data);
            if (helper != null) {
                cleanups.add(helper);
            }
            var engine = properties.engineDir();
            return new PodDirectories(
                    data,
                    engine == null
                            ? Map.of()
                            : EmbeddedEngine.cniDirectories(engine, properties.nodeName()),
                    NodeMountParents.add(properties.nodeMounts(), data),
                    helper);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "set kaptan.agent.data-dir to a writable directory, not " + data, e);
        }
    }

    /**
     * Closes the directories that hold volumes, Secrets, checkpoints and hashes of credentials. The
     * data directory itself may be one that others use too.
     */
    private static void restrictAccess(AgentProperties properties) throws IOException {
        var directories = PRIVATE.stream().map(properties.dataDir()::resolve);
        for (var each : Stream.concat(directories, Stream.of(properties.pullRecords())).toList()) {
            if (!properties.simulated() && Files.notExists(each, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectories(each);
            }
            PrivateDirectories.restrict(each);
        }
    }

    private static Map<String, Quantity> allocatable(InformerNodeSource source) {
        var node = source.cached();
        node = node == null ? source.current() : node;
        return node == null || node.getStatus() == null
                ? Map.of()
                : node.getStatus().getAllocatable();
    }

    private static LocalImageSource localImages(
            AgentProperties properties, ContainerRuntime runtime, Cleanups cleanups) {
        var source = properties.imageSource();
        var engine = properties.engineDir();
        if (source == null || engine == null) {
            return LocalImageSource.NONE;
        }
        var docker = new OuterEngine(source);
        cleanups.add(docker);
        return new LocalImageImporter(docker, runtime, engine)::sync;
    }
}
