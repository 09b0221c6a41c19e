package dev.kaptan.standalone.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

class DockerEndpointFinderTest {

    /** The SHA-256 digest of {@code colima}. */
    private static final String COLIMA =
            "f24fd3749c1368328e2b149bec149cb6795619f244c5b584e844961215dadd16";

    @TempDir private Path home;

    private String find(Map<String, String> environment) {
        return new DockerEndpointFinder(environment, home, home.resolve("docker.sock")).find();
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        Files.writeString(home.resolve(file), text);
    }

    @Test
    void theVariablesOutrankTheCurrentContext() throws IOException {
        assertThat(find(Map.of())).isNull();
        write(".docker/config.json", "{\"currentContext\": \"colima\"}");
        write(
                ".docker/contexts/meta/" + COLIMA + "/meta.json",
                "{\"Endpoints\": {\"docker\": {\"Host\": \"unix:///colima.sock\"}}}");

        assertThat(find(Map.of("DOCKER_HOST", ""))).isEqualTo("unix:///colima.sock");
        assertThat(find(Map.of("DOCKER_CONTEXT", "default"))).isNull();
        assertThat(find(Map.of("DOCKER_CONFIG", home.resolve("other").toString()))).isNull();
        assertThat(find(Map.of("DOCKER_HOST", "unix:///a.sock", "DOCKER_CONTEXT", "colima")))
                .isEqualTo("unix:///a.sock");
    }

    @ParameterizedTest
    @CsvSource({
        "TMPDIR, podman/podman-machine-default-api.sock",
        "XDG_RUNTIME_DIR, podman/podman.sock"
    })
    void podmanIsUsedOnlyWithoutTheDefaultSocket(String variable, String socket)
            throws IOException {
        write(socket, "");
        var environment = Map.of(variable, home.toString());

        assertThat(find(environment)).isEqualTo("unix://" + home.resolve(socket));
        write("docker.sock", "");
        assertThat(find(environment)).isNull();
    }

    @Test
    void aMissingContextOrAMalformedFileIsAnError() throws IOException {
        assertThatThrownBy(() -> find(Map.of("DOCKER_CONTEXT", "gone")))
                .hasMessageContaining("'gone' does not exist");
        write(".docker/config.json", "{");
        assertThatThrownBy(() -> find(Map.of())).hasMessageContaining("config.json");
    }
}
