package dev.kaptan.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.testing.SimulatedDesktop;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** {@link ComposeSmokeIT} on an engine without the containerd image store. */
@Tag("nightly")
class ComposeClassicStoreIT {

    @Test
    void theFirstCommandStartsACluster(@TempDir Path directory) throws IOException {
        assumeThat(SimulatedDesktop.isSupported()).as("tools/install-test-tools").isTrue();
        try (var desktop = SimulatedDesktop.startWithClassicStore(directory, "busybox:1.36")) {
            var driver = desktop.docker("info", "--format={{.Driver}}").run(Duration.ofMinutes(1));
            assertThat(driver.orThrow()).startsWith("overlay2");

            ComposeSmokeIT.startsAndRunsAPod(desktop);
        }
    }
}
