package dev.kaptan.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cli.command.hidden.RunClusterCommand;
import dev.kaptan.standalone.config.ClusterFeatures;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.join.ControlPlaneJoinData;
import dev.kaptan.standalone.pki.ControlPlaneKeys;
import dev.kaptan.standalone.run.ControlPlaneExpansionCheck;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import picocli.CommandLine;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Tests how the service configuration differs in a multi-node control plane. */
class ControlPlaneOptionsTest {

    private static final ControlPlaneConfig SECOND =
            new ControlPlaneConfig(
                    "192.0.2.2",
                    6443,
                    "second",
                    "10.244.0.0/16",
                    "kaptan",
                    List.of(URI.create("https://192.0.2.1:2379")),
                    true);

    @TempDir Path directory;

    private ClusterOptions options(
            int members, @Nullable StoreEndpoints etcd, @Nullable String address) {
        return new ClusterOptions(
                directory,
                6443,
                2379,
                members,
                1,
                new NodeEngine.Simulated(),
                ServiceNetwork.DEFAULT,
                etcd,
                address,
                null,
                false,
                ClusterFeatures.DEFAULT);
    }

    @Test
    void savesAndReadsTheControlPlane() throws IOException {
        assertThat(ControlPlaneConfig.read(directory)).isNull();
        SECOND.write(directory);
        assertThat(ControlPlaneConfig.read(directory)).isEqualTo(SECOND);
        SECOND.joined(List.of()).write(directory);
        assertThat(ControlPlaneConfig.read(directory)).isEqualTo(SECOND.joined(List.of()));
        assertThatThrownBy(() ->
                        ControlPlaneConfig.requireSingleNode(
                                directory, "cannot run the store on its own"))
                .hasMessageStartingWith(
                        "cannot run the store on its own: this cluster's store has members on other"
                                + " nodes");
    }

    /** With only its keys, the node would start a separate cluster with the other cluster's CA. */
    @Test
    void aNodeThatCrashedWhileJoiningDoesNotStart() throws IOException {
        var blocked = Files.createDirectories(directory.resolve("control-plane/full"));
        var joinData =
                new ControlPlaneJoinData(SECOND, new ControlPlaneKeys(Map.of()), "10.96.0.0/16");
        assertThatThrownBy(() -> joinData.save(directory)).isInstanceOf(IOException.class);
        assertThat(directory.resolve("pki/ca.key")).exists();
        var run = new RunClusterCommand();
        new CommandLine(run).parseArgs("--data-dir", directory.toString());
        assertThatThrownBy(run::call).hasMessageContaining("interrupted");

        Files.delete(blocked);
        Files.delete(blocked.getParent());
        joinData.save(directory);
        assertThat(ControlPlaneConfig.read(directory)).isEqualTo(SECOND);
    }

    @Test
    void explainsWhyAControlPlaneCannotBeExpanded() {
        assertThatThrownBy(() -> ControlPlaneExpansionCheck.of(options(1, null, null)))
                .hasMessageContaining("--apiserver-advertise-address");
        assertThatThrownBy(() -> ControlPlaneExpansionCheck.of(options(3, null, "192.0.2.1")))
                .hasMessageContaining("without --state-members");
        var etcd = new StoreEndpoints(List.of(URI.create("http://192.0.2.9:2379")), null);
        assertThatThrownBy(() -> ControlPlaneExpansionCheck.of(options(1, etcd, "192.0.2.1")))
                .hasMessageContaining("an external etcd");
        assertThatThrownBy(() -> options(3, null, "192.0.2.2").with(SECOND))
                .hasMessageContaining("omit --state-members");
    }

    @Test
    void aSingleNodeControlPlaneCanBeExpanded() throws IOException {
        assertThat(ControlPlaneExpansionCheck.of(options(1, null, "192.0.2.1")))
                .isEqualTo(
                        new ControlPlaneConfig(
                                "192.0.2.1",
                                6443,
                                null,
                                "10.244.0.0/16",
                                "kaptan",
                                List.of(),
                                false));
    }
}
