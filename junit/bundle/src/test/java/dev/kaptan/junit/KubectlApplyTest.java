package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs {@code kubectl apply} on a changing file, switching from client-side to server-side apply
 * and back.
 */
class KubectlApplyTest {

    private static final String OWNERS =
            "{range .metadata.managedFields[*]}{.manager} {.operation}{\"\\n\"}{end}";
    private static final String LAST_APPLIED =
            "{.metadata.annotations.kubectl\\.kubernetes\\.io/last-applied-configuration}";

    @TempDir private Path directory;
    private Kaptan cluster;
    private Kubectl kubectl;

    @BeforeEach
    void start() throws IOException {
        Kubectl.assumeInstalled();
        cluster = Kaptan.start();
        kubectl = new Kubectl(directory, "default", cluster);
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private String apply(String data, String... options) throws Exception {
        Path file =
                Files.writeString(
                        directory.resolve("map.yaml"),
                        // kubectl 1.32 reads a file that starts with a brace as JSON.
                        "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {%s}"
                                .formatted(data));
        var words = new ArrayList<>(List.of("apply", "-f", file.toString()));
        words.addAll(List.of(options));
        kubectl.run(words.toArray(String[]::new));
        return read("{.data}");
    }

    private String read(String path) throws Exception {
        return String.join("\n", kubectl.run("get", "configmap", "a", "-o", "jsonpath=" + path));
    }

    @Test
    void switchesFromClientSideToServerSideApplyAndBack() throws Exception {
        apply("changed: '1', dropped: '1', kept: '1'");

        assertThat(apply("changed: '2', kept: '1'", "--server-side"))
                .isEqualTo("{\"changed\":\"2\",\"kept\":\"1\"}");
        assertThat(kubectl.warnings()).isEmpty();
        assertThat(read(OWNERS).lines())
                .containsExactlyInAnyOrder("kubectl Apply", "kubectl-last-applied Apply");
        assertThat(read(LAST_APPLIED)).contains("\"data\":{\"changed\":\"2\",\"kept\":\"1\"}");

        assertThat(apply("changed: '3'", "--server-side")).isEqualTo("{\"changed\":\"3\"}");
        assertThat(apply("changed: '3', late: '1'", "--server-side"))
                .isEqualTo("{\"changed\":\"3\",\"late\":\"1\"}");

        assertThat(apply("changed: '4'")).isEqualTo("{\"changed\":\"4\"}");
        assertThat(apply("changed: '5'", "--server-side")).isEqualTo("{\"changed\":\"5\"}");
    }

    @Test
    void changesByOtherManagersStillConflict() throws Exception {
        apply("mine: '1', theirs: '1'");
        kubectl.run(
                "patch", "configmap", "a", "--type=merge", "--patch={\"data\":{\"theirs\":\"2\"}}");
        assertThat(catchThrowable(() -> apply("mine: '3', theirs: '3'", "--server-side")))
                .hasMessageContaining(
                        "Apply failed with 1 conflict: conflict with \"kubectl-patch\"")
                .hasMessageContaining(".data.theirs");
        assertThat(read("{.data}")).isEqualTo("{\"mine\":\"1\",\"theirs\":\"2\"}");
    }
}
