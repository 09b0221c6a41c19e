package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.NodeMount;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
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
}
