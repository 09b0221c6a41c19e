package dev.kaptan.agent.volume;

import static dev.kaptan.agent.testing.TestPods.UID;
import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.pod;

import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.agent.csi.CsiNodeFixture;
import dev.kaptan.agent.image.ImageOwnership;
import dev.kaptan.agent.image.ImagePullRecords;
import dev.kaptan.agent.image.ImagePuller;
import dev.kaptan.agent.image.LocalImageSource;
import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.reference.ResourceFieldResolver;
import dev.kaptan.agent.reference.TokenSource;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A volume manager in a temporary directory, with ConfigMaps and a clock that tests change. */
abstract class VolumeManagerFixture {
    private static final PodAddresses ADDRESSES =
            new PodAddresses(List.of("192.168.0.1"), List.of("10.0.0.9"));

    @TempDir Path data;
    final Map<String, ConfigMap> maps = new HashMap<>();
    Instant now = Instant.parse("2026-01-01T00:00:00Z");
    final List<String> created = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();
    private int tokens;
    PodDirectories directories;
    VolumeManager volumes;

    @BeforeEach
    void setUp() {
        directories = new PodDirectories(data);
        var configSource =
                new ConfigMapAndSecretSource() {
                    @Override
                    public ConfigMap configMap(String namespace, String name) {
                        return maps.get(name);
                    }

                    @Override
                    public Secret secret(String namespace, String name) {
                        return null;
                    }
                };
        InstantSource clock = () -> now;
        TokenSource source =
                (pod, audience, seconds) ->
                        new TokenSource.ServiceAccountToken(
                                "t" + ++tokens, now, now.plusSeconds(seconds));
        volumes =
                new VolumeManager(
                        directories,
                        configSource,
                        uid -> configSource,
                        new VolumeBackends(
                                new ResourceFieldResolver(Map::of),
                                new ProjectedTokenCache(source, clock),
                                new CertificateProjector(new FakeCertificateSource(), clock),
                                new FakePersistentVolumeReader(),
                                new CsiNodeFixture(data.resolve("kubelet")).volumes(),
                                images(configSource, clock)),
                        (type, took, succeeded) -> created.add(type + " " + succeeded));
    }

    private ImageVolumeStore images(ConfigMapAndSecretSource configSource, InstantSource clock) {
        var runtime =
                new InMemoryContainerRuntime(
                        Clock.systemUTC(), spec -> SimulatedBehavior.runsForever());
        var pulled = new ImageOwnership(data, false);
        return new ImageVolumeStore(
                runtime,
                new ImagePuller(
                        runtime,
                        configSource,
                        pulled,
                        new ImagePullRecords(runtime, data.resolve("image-pulls")),
                        LocalImageSource.NONE,
                        List.of(),
                        clock),
                directories,
                data.resolve("images"),
                any -> true);
    }

    /** Mounts would outlive the test. */
    @AfterEach
    void remove() {
        volumes.remove(UID);
    }

    static Pod with(Volume... volumes) {
        return TestPods.mountingAll(
                new PodBuilder(pod("Always", container("a")))
                        .editMetadata()
                        .addToLabels("app", "x")
                        .endMetadata()
                        .editSpec()
                        .withVolumes(volumes)
                        .endSpec()
                        .build());
    }

    static VolumeBuilder volume() {
        return new VolumeBuilder().withName("v");
    }

    Path dir(Pod pod) {
        return volumes.path(pod, pod.getSpec().getVolumes().getFirst());
    }

    static void assumeRoot() throws Exception {
        assumeThat(Files.getAttribute(Path.of("/proc/self"), "unix:uid")).isEqualTo(0);
    }

    static String permissions(Path path) throws Exception {
        var all = Files.readAttributes(path, "unix:uid,gid,mode");
        return "%s:%s %o"
                .formatted(all.get("uid"), all.get("gid"), (Integer) all.get("mode") & 07777);
    }

    void prepare(Pod pod) {
        volumes.prepare(pod, ADDRESSES, (reason, message) -> warnings.add(reason + ": " + message));
    }

    void refresh(Pod pod) {
        volumes.refresh(pod, ADDRESSES, (reason, message) -> warnings.add(reason + ": " + message));
    }

    /** Parses a Pod spec in YAML. Unless it has containers, one container mounts all volumes. */
    static Pod withSpec(String yaml) {
        var pod = pod("Always", container("a"));
        var spec = ModelSerialization.SHARED.unmarshal(yaml, PodSpec.class);
        var containers = pod.getSpec().getContainers();
        pod.setSpec(spec);
        if (!spec.getContainers().isEmpty()) {
            return pod;
        }
        spec.setContainers(containers);
        return TestPods.mountingAll(pod);
    }
}
