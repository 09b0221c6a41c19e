package dev.kaptan.agent.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Device;
import dev.kaptan.runtime.EnvironmentVariable;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.PodIdentity;
import dev.kaptan.runtime.RuntimeFeature;
import dev.kaptan.runtime.SecurityContext;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

class CdiDeviceInjectorTest {
    private static final ContainerSpec CONTAINER =
            new ContainerSpec(
                    new PodIdentity("default", "p", "u"),
                    "a",
                    0,
                    "sha256:1",
                    "busybox",
                    null,
                    null,
                    List.of(new EnvironmentVariable("A", "1"), new EnvironmentVariable("B", "1")),
                    null,
                    List.of(Mount.readOnly("/x", "/x")),
                    ContainerResources.bestEffort(),
                    SecurityContext.plain(),
                    false,
                    false,
                    false,
                    null,
                    Map.of(),
                    null,
                    List.of());

    @TempDir Path directory;
    private Path first;
    private Path second;

    @BeforeEach
    void setUp() throws IOException {
        first = Files.createDirectory(directory.resolve("etc"));
        second = Files.createDirectory(directory.resolve("run"));
    }

    private ContainerSpec add(String... names) {
        var specs = new CdiSpecReader(List.of(first, second, directory.resolve("absent")));
        return new CdiDeviceInjector(specs, Set::of).add(CONTAINER, List.of(names));
    }

    /** A specification with two devices that share a mount. */
    private static String specification(String edits) {
        return """
        {"cdiVersion": "0.6.0", "kind": "v.example/gpu",
         "containerEdits": {"mounts": [{"hostPath": "/lib", "containerPath": "/gpu", "options": ["ro", "nosuid", "bind"]}]},
         "devices": [{"name": "0", "containerEdits": %s}, {"name": "1", "containerEdits": {"env": ["C=3"]}}]}
        """
                .formatted(edits);
    }

    @Test
    void appliesVariablesDeviceFilesAndMountsOnceEach() throws IOException {
        Files.writeString(
                first.resolve("a.json"),
                specification(
                        """
                        {"env": ["B=2"], "deviceNodes": [{"path": "/dev/gpu", "hostPath": "/dev/null", "permissions": "rw"},
                                                          {"path": "/dev/zero"}]}
                        """));
        var container = add("v.example/gpu=0", "v.example/gpu=1", "v.example/gpu=0");
        assertThat(container.env())
                .containsExactly(
                        new EnvironmentVariable("A", "1"),
                        new EnvironmentVariable("B", "2"),
                        new EnvironmentVariable("C", "3"));
        assertThat(container.devices())
                .containsExactly(
                        new Device.DeviceNode("/dev/null", "/dev/gpu", "rw"),
                        new Device.DeviceNode("/dev/zero", "/dev/zero", "rwm"));
        assertThat(container.mounts())
                .containsExactly(Mount.readOnly("/x", "/x"), Mount.readOnly("/lib", "/gpu"));
    }

    @Test
    void readsYamlAndPrefersTheLaterDirectory() throws IOException {
        Files.writeString(first.resolve("a.json"), specification("{\"env\": [\"C=1\"]}"));
        Files.writeString(
                second.resolve("b.yaml"),
                """
                cdiVersion: 0.6.0
                kind: v.example/gpu
                devices:
                - name: "0"
                  containerEdits:
                    env: [C=2]
                """);
        assertThat(add("v.example/gpu=0").env()).contains(new EnvironmentVariable("C", "2"));
    }

    @Test
    void rejectsUnsupportedEditsAndUnknownDevices() throws IOException {
        Files.writeString(first.resolve("damaged.json"), "{");
        Files.writeString(
                first.resolve("a.json"),
                specification("{\"hooks\": [{\"hookName\": \"createContainer\"}]}"));
        assertRejected(
                "v.example/gpu=0",
                "CDI device v.example/gpu=0 needs hooks, which this node's container engine does"
                        + " not support");
        assertRejected("v.example/gpu=7", "unresolvable CDI devices v.example/gpu=7");
        Files.writeString(
                first.resolve("a.json"),
                specification("{\"deviceNodes\": [{\"path\": \"/dev/null\", \"uid\": 4711}]}"));
        assertRejected(
                "v.example/gpu=0",
                "CDI device v.example/gpu=0 needs a different uid than the host's device file,"
                        + " which this node's container engine does not support");
        Files.writeString(first.resolve("b.json"), specification("{}"));
        assertThatThrownBy(() -> add("v.example/gpu=1"))
                .isInstanceOf(PodConfigException.class)
                .hasMessageStartingWith("conflicting CDI device v.example/gpu=1: ");
    }

    private void assertRejected(String name, String why) {
        assertThatThrownBy(() -> add(name)).isInstanceOf(PodConfigException.class).hasMessage(why);
    }

    @Test
    void delegatesToAnEngineWithNativeCdiSupport() {
        var container =
                new CdiDeviceInjector(
                                new CdiSpecReader(List.of()), () -> Set.of(RuntimeFeature.CDI))
                        .add(CONTAINER, List.of("v.example/gpu=0"));
        assertThat(container.devices()).containsExactly(new Device.CdiDevice("v.example/gpu=0"));
        assertThat(container.env()).isEqualTo(CONTAINER.env());
    }
}
