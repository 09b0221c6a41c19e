package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.PodIdentity;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Container logs are where collectors look for them. */
class ContainerLogsTest {

    @TempDir private Path directory;
    private NodeLogDirectory logs;

    /** Names the node's directories as Pods see them, so that the links resolve. */
    @BeforeEach
    void setUp() {
        logs = new NodeLogDirectory(directory.resolve("pods"), directory.resolve("containers"));
    }

    private static Container container(String pod) {
        return new Container(
                "abc",
                "s",
                new PodIdentity("shop", pod, "u1"),
                "app",
                2,
                "sha256:1",
                "app:1",
                new ContainerState.Running(Instant.EPOCH),
                Map.of(),
                Instant.EPOCH);
    }

    private static Path write(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, "output");
    }

    @Test
    void aLogIsServedAtBothPathsUnlessALinkHasReplacedIt() throws IOException {
        var log = write(logs.pods().resolve("shop_web_u1/app/2.log"));
        var linker = new ContainerLogLinker(logs, id -> log);
        var web = container("web");
        assertThat(linker.byPath(List.of(web)))
                .containsOnlyKeys("containers/web_shop_app-abc.log", "pods/shop_web_u1/app/2.log");
        assertThat(linker.open(web)).hasContent("output");

        Files.createSymbolicLink(
                log.getParent(), Files.move(log.getParent(), directory.resolve("elsewhere")));
        assertThatThrownBy(() -> linker.open(web)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void aLinkLastsAsLongAsItsContainer() throws IOException {
        var log = write(logs.pods().resolve("shop_web_u1/app/2.log"));

        new ContainerLogLinker(logs, id -> log).sync(List.of(container("web")));
        assertThat(logs.containers().resolve("web_shop_app-abc.log")).hasContent("output");

        new ContainerLogLinker(logs, id -> log).sync(List.of());
        assertThat(logs.containers()).isEmptyDirectory();
        assertThat(log).as("the runtime's own file").exists();
    }

    @Test
    void aLogInTheEnginesDirectoryIsLinkedFromBothPlaces() throws IOException {
        var log = write(directory.resolve("docker/abc-json.log"));
        var linker = new ContainerLogLinker(logs, id -> log);

        linker.sync(List.of(container("web")));
        assertThat(logs.pods().resolve("shop_web_u1/app/2.log")).hasContent("output");
        assertThat(logs.containers().resolve("web_shop_app-abc.log")).hasContent("output");

        linker.sync(List.of());
        assertThat(logs.pods()).isEmptyDirectory();
        assertThat(log).exists();
    }

    @Test
    void aLongNameIsShortenedToTheLimitOfFileSystems() throws IOException {
        var log = write(directory.resolve("docker/abc-json.log"));

        new ContainerLogLinker(logs, id -> log).sync(List.of(container("x".repeat(245))));

        assertThat(logs.containers().resolve("x".repeat(245) + "_shop_.log")).hasContent("output");
    }
}
