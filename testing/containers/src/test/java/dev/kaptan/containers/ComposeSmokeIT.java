package dev.kaptan.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.SimulatedDesktop;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import java.io.IOException;

/** The first start of the Compose cluster, with a short build. {@link ComposeIT} has a full one. */
@ExtendWith(DesktopExtension.class)
class ComposeSmokeIT {

    @Test
    void theFirstCommandStartsAClusterAlthoughTheTrainingTimesOut(SimulatedDesktop desktop)
            throws IOException {
        startsAndRunsAPod(desktop);
    }

    static void startsAndRunsAPod(SimulatedDesktop desktop) throws IOException {
        try (var cluster = new ComposeCluster(desktop, ComposeCluster.SHORT_BUILD)) {
            cluster.up();

            assertThat(cluster.compose("exec", "-T", "state", "ls", "/opt/kaptan"))
                    .doesNotContain(".aot");
            assertThat(cluster.compose("logs", "ready"))
                    .contains(cluster.server() + "/ui/#code=", cluster.server() + "/swagger-ui");
            cluster.kubectl("run", "box", "--image=busybox:1.36", "--", "sleep", "3600").orThrow();
            cluster.kubectl("wait", "--for=condition=Ready", "pod/box", "--timeout=200s").orThrow();
            assertThat(cluster.kubectl("exec", "box", "--", "hostname").orThrow()).contains("box");
        }
    }
}
