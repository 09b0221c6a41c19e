package dev.kaptan.runtime;

import dev.kaptan.runtime.embedded.TestEngine;

import java.nio.file.Files;
import java.nio.file.Path;

/** The newest Docker, containerd and runc of Debian's releases, from tools/install-test-tools. */
public final class NewestEngines {

    public static final Path PROGRAMS =
            Path.of(
                    System.getenv()
                            .getOrDefault(
                                    "KAPTAN_TEST_ENGINES", "/usr/local/lib/kaptan-test/engines"));

    private NewestEngines() {}

    static boolean canRun() {
        return TestEngine.canRun() && Files.isDirectory(PROGRAMS);
    }
}
