package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.agent.host.HelperContainerHostAccess;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.network.proxy.DirectPrivilegedHostAccess;
import dev.kaptan.network.proxy.ProxySettings;
import dev.kaptan.network.proxy.ReloadGuard;
import dev.kaptan.runtime.docker.DockerRuntime;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.run.LeftoverServiceRulesCleaner;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Tests how a non-root user's agent changes its host through the container engine; the test
 * verifies from the host itself.
 */
@NeedsEngine
class EngineHostIT {

    private static final String TABLE = "kaptan_engine_host_it";

    private static final DockerSettings DOCKER =
            DockerSettings.of(
                    "engine-host-it", "unix:///var/run/docker.sock", "kaptan", "10.244.0.0/16");

    @TempDir Path scratch;

    @Test
    void changesTheHostsRulesAndLeavesNothingRunning() throws Exception {

        var local = new DirectPrivilegedHostAccess();
        try (var runtime = DockerRuntime.of(DOCKER)) {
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

    @Test
    @Tag("nightly")
    void theGuardOfThePoliciesOutlivesItsAgents() throws Exception {
        var pods = "203.0.113.0/24"; // no traffic of this host is in it
        var table = ClusterOptions.ruleTable(scratch);
        Files.createDirectories(
                new DataDirectoryLayout(scratch).nodeDirectories().resolve(DOCKER.node()));
        var settings =
                new ProxySettings(table, pods, "198.51.100.0/24", null, Set.of("n"), null, true);
        var list = List.of("nft", "-a", "list", "table", "inet", table + "_guard");
        var local = new DirectPrivilegedHostAccess();
        var tables = new ArrayList<String>();
        try (var runtime = DockerRuntime.of(DOCKER)) {
            try {
                for (int agent = 0; agent < 2; agent++) {
                    try (var host = new HelperContainerHostAccess(runtime, TABLE, scratch, null)) {
                        var guard =
                                new ReloadGuard(host, settings, () -> true, InstantSource.system());
                        guard.drainChanges();
                        guard.afterWrite(Set.of());
                        assertThat(guard.problem()).isNull();
                    }
                    tables.add(local.output(list));
                }
            } finally {
                new LeftoverServiceRulesCleaner(scratch, List.of())
                        .remove(
                                new NodeEngine.Docker(
                                        DockerSettings.DEFAULT_HOST, IpPrefix.parseIpv4(pods)));
            }
            assertThat(tables.getFirst()).contains("flags owner", pods);
            assertThat(tables.getLast())
                    .as("the handles of the same table")
                    .isEqualTo(tables.getFirst());
            assertThat(local.run(list)).isFalse();
            assertThat(runtime.sandboxes()).isEmpty();
        }
    }

    @Test
    @Tag("nightly")
    void aConfinedCommandFollowsNoSymlinkOutOfItsDirectory(@TempDir Path volume) throws Exception {
        var outside = Files.writeString(scratch.resolve("outside"), "kept");
        Files.createSymbolicLink(volume.resolve("link"), outside);
        var script = "cd \"$0\"; echo changed >link; echo written >file";
        try (var runtime = DockerRuntime.of(DOCKER)) {
            try (var host = new HelperContainerHostAccess(runtime, TABLE, scratch, null)) {
                host.runConfinedTo(volume, List.of("sh", "-c", script, volume.toString()));
            }
            assertThat(runtime.sandboxes()).isEmpty();
        }
        assertThat(volume.resolve("file")).hasContent("written");
        assertThat(outside).hasContent("kept");
    }
}
