package dev.kaptan.agent.volume;

import static dev.kaptan.agent.testing.TestPods.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.util.List;

/** The kubelet's rules for the life of volumes, with the modes and messages of kubelet 1.34.3. */
class VolumeRulesTest extends VolumeManagerFixture {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    configMap: {name: cm}                           | 777
                    secret: {secretName: absent, optional: true}    | 1777
                    projected: {sources: [{configMap: {name: cm}}]} | 1777
                    downwardAPI: {}                                 | 1777
                    """)
    void createsMountPointsInsideReadOnlyVolumesAndKeepsThem(String source, String mode)
            throws Exception {
        var pod =
                withSpec(
                        """
                        volumes: [{name: v, %s}, {name: w, emptyDir: {}}]
                        initContainers: [{name: i, volumeMounts: [{name: w, mountPath: /v/init}, {name: v, mountPath: /v/}]}]
                        ephemeralContainers: [{name: e, volumeMounts: [{name: v, mountPath: e}, {name: w, mountPath: /e/debug}]}]
                        containers:
                        - {name: a, volumeMounts: [{name: v, mountPath: /v}, {name: w, mountPath: /v/a/b},
                            {name: w, mountPath: /v/a/b/inner}, {name: w, mountPath: /v2/sibling}, {name: w, mountPath: /v/../out}]}
                        - {name: b, volumeMounts: [{name: w, mountPath: /v/of-another-container}]}
                        """
                                .formatted(source));
        for (var value : List.of("1", "2")) {
            maps.put("cm", new ConfigMapBuilder().addToData("k", value).build());
            prepare(pod);
        }
        var root = dir(pod);
        try (var tree = Files.walk(root)) {
            assertThat(
                            tree.map(path -> root.relativize(path).toString())
                                    .filter(path -> !path.matches("|k|\\.\\..*")))
                    .containsExactlyInAnyOrder("a", "a/b", "init", "debug");
        }
        assertThat(root.resolveSibling("out")).doesNotExist();
        assertThat(permissions(root)).endsWith(" " + mode);
        assertThat(root.resolve("..data").toRealPath().getFileName().toString())
                .matches("\\.\\.\\d{4}(_\\d\\d){5}\\.\\d+");
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"configMap: %s", "projected: {sources: [{configMap: %s}]}"})
    void keepsTheFilesOfASourceThatLosesAKeyOrIsDeleted(String source) {
        var pod =
                withSpec(
                        "volumes: [{name: v, %s}]"
                                .formatted(
                                        source.formatted(
                                                "{name: cm, items: [{key: k, path: k}]}")));
        maps.put("cm", new ConfigMapBuilder().addToData("k", "1").build());
        prepare(pod);

        maps.put("cm", new ConfigMap());
        prepare(pod);
        maps.clear();
        prepare(pod);

        assertThat(dir(pod).resolve("k")).hasContent("1");
        var prefix = "FailedMount: MountVolume.SetUp failed for volume \"v\" : ";
        assertThat(warnings)
                .containsExactly(
                        prefix + "configmap references non-existent config key: k",
                        prefix + "configmap \"cm\" not found");
    }

    @Test
    void checksAHostPathOnlyOnce() throws Exception {
        var path = Files.createDirectory(data.resolve("host"));
        var pod = with(volume().withNewHostPath(path.toString(), "Directory").build());
        prepare(pod);
        Files.delete(path);
        refresh(pod);
        assertThat(path).doesNotExist();
        prepare(pod);
        assertThat(path).isDirectory();
        assertThat(warnings).isEmpty();
    }

    @Test
    void ignoresAVolumeUntilAContainerUsesIt() {
        var pod =
                withSpec(
                        """
                        containers: [{name: a}]
                        volumes: [{name: v, secret: {secretName: absent}}, {name: w, gitRepo: {repository: r}}]
                        """);
        prepare(pod);
        refresh(pod);
        assertThat(volumes.needsRefresh(pod)).isFalse();
        assertThat(volumes.sourceVersions(pod)).isEmpty();
        assertThatThrownBy(() -> volumes.readFile(pod, "v", "f"))
                .hasMessage("cannot find the volume \"v\" referenced by FileKeyRef");

        var debug =
                withSpec(
                        """
                        containers: [{name: a}]
                        ephemeralContainers: [{name: e, volumeMounts: [{name: v, mountPath: /v}]}]
                        """);
        pod.getSpec().setEphemeralContainers(debug.getSpec().getEphemeralContainers());
        assertThatThrownBy(() -> prepare(pod)).hasMessageEndingWith("secret \"absent\" not found");
    }

    @Test
    void reportsEveryVolumeThatFails() {
        var pod =
                withSpec(
                        """
                        volumes:
                        - {name: p, projected: {sources: [{secret: {name: a}}, {configMap: {name: b}}]}}
                        - {name: f, hostPath: {path: /absent/f, type: FileOrCreate}}
                        - {name: e, emptyDir: {medium: Tape}}
                        """);
        assertThatThrownBy(() -> prepare(pod)).isInstanceOf(VolumeException.class);
        var prefix = "FailedMount: MountVolume.SetUp failed for volume ";
        assertThat(warnings)
                .containsExactly(
                        prefix + "\"p\" : [secret \"a\" not found, configmap \"b\" not found]",
                        prefix + "\"f\" : open /absent/f: no such file or directory",
                        prefix + "\"e\" : unknown storage medium \"Tape\"");
    }

    @Test
    void theLastSourceOfAPathWinsAndIsWrittenOnce() throws Exception {
        maps.put("a", new ConfigMapBuilder().addToData("k", "1").build());
        maps.put("b", new ConfigMapBuilder().addToData("j", "2").build());
        var pod =
                withSpec(
                        """
                        volumes: [{name: v, projected: {sources: [
                          {configMap: {name: a}}, {configMap: {name: b, items: [{key: j, path: ./k}]}}]}}]
                        """);
        prepare(pod);
        var version = dir(pod).resolve("..data").toRealPath();
        refresh(pod);
        assertThat(dir(pod).resolve("k")).hasContent("2");
        assertThat(version).exists();
    }
}
