package dev.kaptan.gateway.reload;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

class ConfigFileWatcherTest {

    @TempDir private Path folder;

    /** Simulates, for example, a document that is nested too deeply. */
    private static String overflow(@Nullable String before) {
        if (before != null) {
            throw new StackOverflowError();
        }
        return "";
    }

    @Test
    void anUnreadableFileDoesNotStopOthersFromReloading() throws Exception {
        BlockingQueue<String> changes = new LinkedBlockingQueue<>();
        Path deep = write("deep", "1");
        Path plain = write("plain", "1");
        try (var files = new ConfigFileWatcher()) {
            files.watch(
                    List.of(deep),
                    ConfigFileWatcherTest::overflow,
                    usable -> changes.add("deep " + usable));
            files.watch(List.of(plain), _ -> "", usable -> changes.add("plain " + usable));
            write("deep", "2");
            assertThat(changes.poll(1, TimeUnit.MINUTES)).isEqualTo("deep false");
            write("plain", "2");
            assertThat(changes.poll(1, TimeUnit.MINUTES)).isEqualTo("plain true");
        }
    }

    private Path write(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content);
    }
}
