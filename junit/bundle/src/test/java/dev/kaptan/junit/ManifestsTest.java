package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

@KaptanTest
class ManifestsTest {

    @TempDir private Path folder;

    private void assertRejected(Kaptan cluster, String yaml, String message) {
        assertThatThrownBy(() ->
                        cluster.apply(
                                Files.writeString(folder.resolve("x.yaml"), yaml).toString(),
                                "default"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message.replace("x.yaml", folder.resolve("x.yaml").toString()));
    }

    @Test
    void reportsAMissingFile(Kaptan cluster) {
        assertThatThrownBy(() -> cluster.apply("nowhere.yaml", "default"))
                .hasMessageStartingWith(
                        "nowhere.yaml: no YAML or JSON file on the class path or at /");
    }

    @Test
    void reportsThatTheBuildGeneratedNoCrd(Kaptan cluster) {
        assertThatThrownBy(() -> cluster.apply(Manifests.GENERATED_CRDS, "default"))
                .hasMessageContaining("META-INF/fabric8");
    }

    @Test
    @Manifests("src/test/resources/web.yaml")
    void readsAFileOfTheProject(KubernetesClient client) {
        assertThat(client.apps().deployments().withName("web").get()).isNotNull();
    }

    private static void writeFolder(Path root) throws IOException {
        var manifests = Files.createDirectories(root.resolve("my manifests"));
        Files.writeString(
                manifests.resolve("a.yml"),
                "{apiVersion: example.com/v1, kind: Greeting, metadata: {name: ada}, spec: {name:"
                        + " ada}}");
        Files.copy(Path.of("src/test/resources/greetings.yaml"), manifests.resolve("z.yaml"));
        Files.writeString(manifests.resolve("README.md"), "not a manifest");
    }

    @ParameterizedTest
    @ValueSource(strings = {"disk", "class path folder", "class path jar"})
    void appliesAFolderWithItsCrdsFirst(String place) throws IOException {
        var jar = folder.resolve("tests.jar");
        try (var zip = FileSystems.newFileSystem(jar, Map.of("create", true))) {
            writeFolder(zip.getPath("/"));
        }
        writeFolder(folder);
        var before = Thread.currentThread().getContextClassLoader();
        try (var loader =
                        new URLClassLoader(
                                new URL[] {(place.endsWith("jar") ? jar : folder).toUri().toURL()},
                                before);
                var cluster = Kaptan.start()) {
            Thread.currentThread().setContextClassLoader(loader);
            cluster.apply(
                    place.equals("disk") ? folder + "/my manifests" : "my manifests/", "default");
            assertThat(cluster.timeline()).contains("kaptan: create Greeting default/ada");
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    @Test
    void reportsTheLineOfMalformedYaml(Kaptan cluster) {
        assertRejected(
                cluster,
                "apiVersion: v1\nkind: [\n",
                "x.yaml:3: expected the node content, but found '<stream end>'");
    }

    @Test
    void reportsAnObjectWithoutKind(Kaptan cluster) {
        assertRejected(
                cluster,
                "# first\napiVersion: v1\nmetadata: {name: a}\n",
                "x.yaml:2: the object has no kind");
    }

    @Test
    void reportsTheLineOfAnUnknownField(Kaptan cluster) {
        assertRejected(
                cluster,
                """
                apiVersion: v1
                kind: Service
                metadata:
                  name: web
                spec:
                  ports:
                    - port: 80
                      tragetPort: 8080
                """,
                "x.yaml:8: Service in version \"v1\" cannot be handled as a Service: strict"
                        + " decoding error: unknown field \"spec.ports[0].tragetPort\"");
    }

    @Test
    void reportsTheLineOfEveryInvalidValue(Kaptan cluster) {
        assertRejected(
                cluster,
                """
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: fine}
                ---
                apiVersion: v1
                kind: Service
                metadata:
                  name: web
                spec:
                  ports:
                    - name: a
                      port: 80
                    - name: b
                      port: 99999
                """,
                "x.yaml:14: spec.ports[1].port: Invalid value: 99999: must be between 1 and 65535,"
                    + " inclusive\n"
                    + "x.yaml:13: spec.ports[1].targetPort: Invalid value: 99999: must be between 1"
                    + " and 65535, inclusive");
    }
}
