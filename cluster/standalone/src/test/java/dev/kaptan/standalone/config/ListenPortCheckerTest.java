package dev.kaptan.standalone.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.standalone.engine.NodeEngine;

import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.random.RandomGenerator;

class ListenPortCheckerTest {

    private static ClusterOptions options(int port, int stateMembers) {
        return new ClusterOptions(
                Path.of("data"),
                port,
                2379,
                stateMembers,
                1,
                new NodeEngine.Docker("unix:///docker.sock"),
                ServiceNetwork.DEFAULT,
                null);
    }

    /**
     * Peer ports derive from the API port and client ports from the store port, so they collide
     * when those are nine apart.
     */
    @Test
    void aPortConflictNamesBothListeners() {
        var options = options(6452, 3);

        assertThatThrownBy(() -> ListenPortChecker.requireFree(options))
                .isInstanceOf(StartupException.class)
                .hasMessageContainingAll(
                        "port 2389",
                        "the state service peer port (set by --port)",
                        "the state service (set by --state-port)");
    }

    /** A low API port moves the derived ports below zero. */
    @Test
    void reportsAPortThatIsOutOfRange() {
        var options = options(3000, 3);

        assertThatThrownBy(() -> ListenPortChecker.requireFree(options))
                .isInstanceOf(StartupException.class)
                .hasMessageContainingAll("the state service peer port", "-1063", "another --port");
    }

    /** As when another cluster on the host uses the default ports. */
    @Test
    void reportsAPortInUseWithTheFlagThatChangesIt() throws Exception {
        try (var other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var options = options(other.getLocalPort(), 1);

            assertThatThrownBy(() -> ListenPortChecker.requireFree(options))
                    .isInstanceOf(StartupException.class)
                    .hasMessageContainingAll("" + other.getLocalPort(), "the API", "--port");
        }
    }

    /** The first random choice would give the scheduler the port of the state service. */
    @Test
    void retriesRandomPortsUntilNoneCollide() {
        var draws = List.of(20_000, 23_816, 21_000, 26_000).iterator();
        RandomGenerator drawn =
                new RandomGenerator() {
                    @Override
                    public int nextInt(int origin, int bound) {
                        return draws.next();
                    }

                    @Override
                    public long nextLong() {
                        throw new UnsupportedOperationException();
                    }
                };
        var options = options(6443, 1);

        var spare = ListenPortChecker.withRandomFreePorts(options, drawn);

        assertThat(List.of(spare.port(), spare.statePort())).containsExactly(21_000, 26_000);
    }
}
