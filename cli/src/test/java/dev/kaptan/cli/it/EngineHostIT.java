package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.host.HelperContainerHostAccess;
import dev.kaptan.network.proxy.DirectPrivilegedHostAccess;
import dev.kaptan.runtime.docker.DockerRuntime;
import dev.kaptan.runtime.docker.DockerSettings;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Tests how a non-root user's agent changes its host through the container engine; the test
 * verifies from the host itself.
 */
@NeedsEngine
class EngineHostIT {

    private static final String TABLE = "kaptan_engine_host_it";

    @TempDir Path scratch;

    @Test
    void changesTheHostsRulesAndLeavesNothingRunning() throws Exception {
        var settings =
                DockerSettings.of(
                        "engine-host-it", "unix:///var/run/docker.sock", "kaptan", "10.244.0.0/16");
        var local = new DirectPrivilegedHostAccess();
        try (var runtime = DockerRuntime.of(settings)) {
            try (var host = new HelperContainerHostAccess(runtime, TABLE, scratch, null)) {
                host.runNft("add table ip " + TABLE + "\n");
                assertThat(local.run(List.of("nft", "list", "table", "ip", TABLE))).isTrue();
                assertThat(host.run(List.of("iptables", "-S"))).isTrue();
                assertThat(host.run(List.of("no-such-program"))).isFalse();
                assertThatThrownBy(() -> host.runNft("add nonsense\n"))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("syntax error");

                host.runNft("delete table ip " + TABLE + "\n");
                assertThat(local.run(List.of("nft", "list", "table", "ip", TABLE))).isFalse();
            }
            assertThat(runtime.sandboxes()).isEmpty();
        }
    }
}
