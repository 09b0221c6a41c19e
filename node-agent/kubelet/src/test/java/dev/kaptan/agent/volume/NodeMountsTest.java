package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.NodeMount;
import dev.kaptan.runtime.Mount;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

class NodeMountsTest {
    private final NodeMounts mounts =
            new NodeMounts(
                    Stream.of("/home/a:/data", "/home/b:/data/b:ro")
                            .map(each -> NodeMount.parse(each, Path.of("/")))
                            .toList(),
                    Path.of("/data/kaptan/node"));

    @ParameterizedTest
    @CsvSource({
        "/data, /home/a, false",
        "/data/x/y, /home/a/x/y, false",
        "/data/b/x, /home/b/x, true",
        "/data/../etc, /data/../etc, false",
        "/database, /database, false",
        "/data/kaptan/node/volumes/1, /data/kaptan/node/volumes/1, false"
    })
    void theDeepestMountDecides(Path named, Path onHost, boolean readOnly) {
        assertThat(mounts.toHostPath(named)).isEqualTo(onHost);
        assertThat(mounts.isReadOnly(onHost)).isEqualTo(readOnly);
    }

    @Test
    void aParentThatTheHostLacksShowsTheMountsBelowIt(@TempDir Path directory) throws IOException {
        var parent = directory.resolve("absent");
        var source = Files.createDirectory(directory.resolve("source"));
        var file = Files.createFile(directory.resolve("file"));
        var node = directory.resolve("node");
        var given =
                List.of(
                        new NodeMount(source, parent.resolve("a/b"), true),
                        new NodeMount(file, parent.resolve("f"), false));

        var all = new NodeMounts(NodeMountParents.add(given, node), node);

        assertThat(all.toHostPath(parent.resolve("a"))).isDirectory().startsWith(node);
        assertThat(all.toNodePath(all.toHostPath(parent))).isEqualTo(parent);
        assertThat(all.below(parent, "/v", false))
                .containsExactly(
                        Mount.readOnly(source.toString(), "/v/a/b"),
                        Mount.readWrite(file.toString(), "/v/f"));
        assertThat(all.below(parent, "/v", true)).allMatch(Mount::readOnly);
        assertThat(parent).doesNotExist();
    }
}
