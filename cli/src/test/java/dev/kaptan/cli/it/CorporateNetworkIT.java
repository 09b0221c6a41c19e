package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;

/** Tests the build and a cluster behind a proxy, with certificates from a corporate CA. */
@Tag("nightly")
@NeedsEngine
class CorporateNetworkIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String IMAGE = "registry.company.test/hello:1";

    @TempDir Path directory;
    private FakeCorporateNetwork network;

    @BeforeEach
    void start() throws Exception {
        network = new FakeCorporateNetwork(directory);
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    /** A parent POM is the first thing that Maven downloads, and needs no plugin. */
    @Test
    void mavenFetchesThroughTheProxy() throws Exception {
        var parent =
                """
                <project><modelVersion>4.0.0</modelVersion><groupId>test.company</groupId>
                <artifactId>parent</artifactId><version>1</version><packaging>pom</packaging></project>
                """;
        network.serve(
                "/maven/test/company/parent/1/parent-1.pom", "text/xml", parent.getBytes(UTF_8));
        var project =
                Files.writeString(
                        directory.resolve("pom.xml"),
                        """
                        <project><modelVersion>4.0.0</modelVersion><artifactId>child</artifactId>
                        <packaging>pom</packaging>
                        <parent><groupId>test.company</groupId><artifactId>parent</artifactId>
                        <version>1</version><relativePath/></parent>
                        <repositories><repository><id>company</id>
                        <url>https://maven.company.test/maven</url></repository></repositories></project>
                        """);
        var variables = new HashMap<>(network.variables());
        variables.put("XDG_CACHE_HOME", directory.resolve("cache").toString());
        variables.put("MAVEN_OPTS", ""); // the build that runs this test may configure other CAs
        ExternalCommand.of(
                        "tools/maven",
                        "-B",
                        "-q",
                        "-f",
                        project.toString(),
                        "-Dmaven.repo.local=" + directory.resolve("repository"),
                        "validate")
                .in(LaunchedCluster.ROOT)
                .with(variables)
                .run(TIMEOUT)
                .orThrow();
        assertThat(network.connections).contains("maven.company.test:443");
    }

    @Test
    void aClusterPullsImagesThroughTheProxyAndBypassesItInternally() throws Exception {
        publish();
        try (var cluster = LaunchedCluster.up(network.variables(), 1, "--engine", "embedded")) {
            cluster.get("run", "hello", "--image=" + IMAGE);
            cluster.get("wait", "--for=condition=Ready", "pod/hello", "--timeout=150s");
            assertThat(network.connections).containsOnly("registry.company.test:443");
        }
    }

    /**
     * Publishes the locally available test image in a registry (OCI distribution specification
     * 1.1).
     */
    private void publish() throws IOException, GeneralSecurityException {
        var archive = directory.resolve("hello.tar");
        LaunchedCluster.docker("save", "-o", archive.toString(), "kaptan.dev/hello:1");
        ExternalCommand.of("tar", "-xf", archive.toString()).in(directory).run(TIMEOUT).orThrow();
        JsonNode saved =
                JsonMapper.shared()
                        .readTree(Files.readString(directory.resolve("manifest.json")))
                        .path(0);
        var layers = new StringBuilder();
        for (JsonNode layer : saved.path("Layers")) {
            layers.append(layers.isEmpty() ? "" : ",")
                    .append(blob(layer, "application/vnd.oci.image.layer.v1.tar"));
        }
        var manifest =
                """
                {"schemaVersion":2,"mediaType":"application/vnd.oci.image.manifest.v1+json","config":%s,"layers":[%s]}\
                """
                        .formatted(
                                blob(
                                        saved.path("Config"),
                                        "application/vnd.oci.image.config.v1+json"),
                                layers)
                        .getBytes(UTF_8);
        var type = "application/vnd.oci.image.manifest.v1+json";
        network.serve("/v2/", "application/json", "{}".getBytes(UTF_8));
        network.serve("/v2/hello/manifests/1", type, manifest);
        network.serve("/v2/hello/manifests/" + digest(manifest), type, manifest);
    }

    private String blob(JsonNode file, String type) throws IOException, GeneralSecurityException {
        var content = Files.readAllBytes(directory.resolve(file.asString()));
        var digest = digest(content);
        network.serve("/v2/hello/blobs/" + digest, "application/octet-stream", content);
        return "{\"mediaType\":\"%s\",\"digest\":\"%s\",\"size\":%d}"
                .formatted(type, digest, content.length);
    }

    private static String digest(byte[] content) throws GeneralSecurityException {
        return "sha256:"
                + HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
    }
}
