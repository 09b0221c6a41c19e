package dev.kaptan.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.Polling;
import dev.kaptan.testing.SimulatedDesktop;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;

/** The first start of the Compose cluster, with a short build. {@link ComposeIT} has a full one. */
@Tag("nightly")
@ExtendWith(DesktopExtension.class)
class ComposeSmokeIT {

    @Test
    void theFirstCommandStartsAClusterAlthoughTheTrainingTimesOut(SimulatedDesktop desktop)
            throws IOException {
        startsAndRunsAPod(desktop);
    }

    @Test
    void aDualStackClusterServesAnIpv6Service(SimulatedDesktop desktop) throws IOException {
        var variables = new HashMap<>(ComposeCluster.SHORT_BUILD);
        variables.put("COMPOSE_FILE", "docker-compose.yml:cli/compose/dual-stack.yml");
        try (var cluster = new ComposeCluster(desktop, variables)) {
            cluster.up();
            cluster.kubectl("run", "box", "--image=busybox:1.36", "--", "httpd", "-f").orThrow();
            var ipv6 = "--overrides={\"spec\": {\"ipFamilies\": [\"IPv6\"]}}";
            cluster.kubectl("expose", "pod", "box", "--port=80", ipv6).orThrow();
            cluster.kubectl("wait", "--for=condition=Ready", "pod/box", "--timeout=200s").orThrow();
            var request = "until timeout 5 wget -O- box.default/etc/hosts 2>&1; do sleep 1; done";
            assertThat(cluster.kubectl("exec", "box", "--", "sh", "-c", request).orThrow())
                    .contains("[fd00:10:128::");
        }
    }

    @Test
    void downStopsPodsWithinTheirGracePeriods(SimulatedDesktop desktop) throws IOException {
        try (var cluster = new ComposeCluster(desktop, ComposeCluster.SHORT_BUILD)) {
            cluster.up();
            var spec =
                    """
                    --overrides={"spec": {"volumes": [{"name": "data", "emptyDir": {}}], "containers": [{
                      "name": "box", "image": "busybox:1.36", "volumeMounts": [{"name": "data", "mountPath": "/data"}],
                      "lifecycle": {"preStop": {"exec": {"command": ["sh", "-c", "echo hook >>/data/log"]}}},
                      "command": ["sh", "-c", "trap 'sleep 12; echo flushed >>/data/log; exit 143' TERM; sleep 3600 & wait"]}]}}
                    """;
            cluster.kubectl("run", "box", "--image=busybox:1.36", spec).orThrow();
            cluster.kubectl("wait", "--for=condition=Ready", "pod/box", "--timeout=200s").orThrow();

            cluster.compose("down");
            cluster.compose("up", "-d", "--wait");

            var log =
                    Polling.await("the restart", Duration.ofMinutes(3))
                            .until(
                                    () -> {
                                        assertThat(cluster.kubectl("get", "pod", "box").output())
                                                .doesNotContain(" Error ");
                                        return cluster.kubectl(
                                                "exec", "box", "--", "cat", "/data/log");
                                    },
                                    result -> result.exitCode() == 0);
            assertThat(log.output().lines()).containsExactly("hook", "flushed");
        }
    }

    static void startsAndRunsAPod(SimulatedDesktop desktop) throws IOException {
        try (var cluster = new ComposeCluster(desktop, ComposeCluster.SHORT_BUILD)) {
            cluster.up();

            assertThat(cluster.kubectl("get", "nodes").orThrow()).contains(" Ready ");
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
