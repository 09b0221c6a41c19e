package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.core.DockerClientConfig;

import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.RuntimeHandler;

import org.junit.jupiter.api.Test;

/** Tests the fields that only engines since API 1.44 report and accept. */
class DockerApi144Test {
    private static final ObjectMapper JSON = DockerClientConfig.getDefaultObjectMapper();

    @Test
    void detectsWhichRuntimesSupportRecursiveReadOnlyMounts() throws JsonProcessingException {
        var info =
                """
                {"DefaultRuntime": "runc", "Runtimes": {
                  "runsc": {"path": "/usr/bin/runsc"},
                  "runc": {"path": "runc", "status": {
                    "org.opencontainers.runtime-spec.features":
                      "{\\"ociVersionMin\\": \\"1.0.0\\", \\"mountOptions\\": [\\"ro\\", \\"rro\\"]}"}}}}
                """;
        assertThat(DockerRuntimeHandlers.of(JSON.readTree(info)))
                .containsExactly(
                        new RuntimeHandler("", true, false),
                        new RuntimeHandler("runc", true, false),
                        new RuntimeHandler("runsc", false, false));
    }

    private static String options(Mount mount) throws JsonProcessingException {
        return JSON.writeValueAsString(DockerBindMounts.of(mount).getBindOptions());
    }

    @Test
    void sendsRecursiveReadOnlyOptions() throws JsonProcessingException {
        assertThat(options(Mount.readOnly("/a", "/b")))
                .contains("\"ReadOnlyNonRecursive\":true")
                .doesNotContain("ForceRecursive");
        assertThat(options(new Mount("/a", "/b", true, Mount.Propagation.NONE, true)))
                .contains("\"ReadOnlyForceRecursive\":true", "\"Propagation\":\"rprivate\"")
                .doesNotContain("NonRecursive");
        assertThat(options(Mount.readWrite("/a", "/b"))).isEqualTo("null");
    }
}
