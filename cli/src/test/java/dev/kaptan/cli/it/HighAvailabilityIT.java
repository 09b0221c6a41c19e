package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/**
 * Sets up three control plane hosts and a worker with one command each. Then rotates the keys and
 * upgrades all hosts while a client writes Secrets.
 */
@Tag("nightly")
@EnabledIf("dev.kaptan.cli.it.ControlPlaneIT#canSimulateHosts")
class HighAvailabilityIT {

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final String SIMULATED = "--engine=simulated";
    private static final String OLD = "7.1.0";
    private static final String NEW = "7.2.0";

    /** Creates Secrets on each host in turn, and prints the names of the acknowledged ones. */
    private static final String WRITER =
            """
            i=0
            while sleep 0.2; do
              i=$((i + 1))
              curl -skf -o /dev/null --noproxy '*' --max-time 10 --cert %1$s.crt --key %1$s.key \\
                -H 'Content-Type: application/json' \\
                -d '{"metadata":{"name":"s'$i'"},"stringData":{"name":"s'$i'"}}' \\
                https://192.0.2.$((i %% 3 + 1)):6443/api/v1/namespaces/default/secrets && echo s$i
            done
            """;

    @TempDir Path scratch;
    private final Map<String, FakeSystemd> systemd = new HashMap<>();

    @Test
    void fourCommandsMakeAClusterThatLosesNoWriteInARotationOrAnUpgrade() throws Exception {
        try (var network = new SimulatedRouter();
                var first = new SimulatedHost("first", "192.0.2.1", scratch.resolve("1"));
                var second = new SimulatedHost("second", "192.0.2.2", scratch.resolve("2"));
                var third = new SimulatedHost("third", "192.0.2.3", scratch.resolve("3"));
                var worker = new SimulatedHost("worker", "192.0.2.4", scratch.resolve("4"))) {
            var planes = List.of(first, second, third);
            for (var host : List.of(first, second, third, worker)) {
                host.plugInto(network);
                install(host, OLD);
            }
            var printed =
                    first.kaptan("init", "--control-plane", SIMULATED, "--kubernetes-version=1.36");
            assertThat(second.tryJoin(printed, "--control-plane", SIMULATED).orThrow())
                    .contains("2 of 2 nodes ready", "join a third one soon");
            rejectsAnotherRelease(worker, printed);
            assertThat(worker.tryJoin(printed, "--token", SIMULATED).orThrow())
                    .contains("3 of 3 nodes ready");

            var credentials = first.dataDirectory().resolve("pki/clients/kubeconfig");
            try (var writer = worker.startShell(WRITER.formatted(credentials))) {
                awaitWrites(writer);
                // The third host's command now has a key that the cluster no longer knows.
                rotate(second);
                assertThat(third.tryJoin(printed, "--control-plane", SIMULATED).orThrow())
                        .contains("4 of 4 nodes ready", "3 nodes and survives the loss of 1");
                assertNodes(third, OLD);
                awaitWrites(writer);
                rotate(third);
                assertNothingIsLost(writer, planes);

                refusesToRiskTheClusterWithoutOneHost(first, third);
                upgrade(planes, worker);
                assertNodes(first, NEW);
                assertNothingIsLost(writer, planes);
            }
        }
    }

    /** Gives a host a copy of this build that reports another release. */
    private void install(SimulatedHost host, String release) throws IOException {
        var home = scratch.resolve(release);
        if (!Files.exists(home)) {
            ExternalCommand.of("cp", "-r", LaunchedCluster.DIST.toString(), home.toString())
                    .run(LONG)
                    .orThrow();
            try (var jars =
                            Files.newDirectoryStream(
                                    home.resolve("lib"), "kaptan-component-helpers-*.jar");
                    var jar = FileSystems.newFileSystem(jars.iterator().next())) {
                Files.writeString(
                        jar.getPath("META-INF/MANIFEST.MF"),
                        "Manifest-Version: 1.0\nImplementation-Version: " + release + "\n");
            }
            ExternalCommand.of("chmod", "+x", home + "/bin/kaptan").run(LONG).orThrow();
        }
        if (!systemd.containsKey(host.name())) {
            systemd.put(host.name(), FakeSystemd.in(scratch.resolve(host.name())).restartForReal());
        }
        var variables = new HashMap<>(systemd.get(host.name()).environment());
        variables.put("KAPTAN_NO_AOT", "1");
        host.use(home.resolve("bin/kaptan"), variables);
    }

    private void rejectsAnotherRelease(SimulatedHost worker, String printed) throws IOException {
        install(worker, NEW);
        for (var role : List.of("--token", "--control-plane")) {
            var rejected = worker.tryJoin(printed, role, SIMULATED);
            assertThat(rejected.exitCode()).isOne();
            assertThat(rejected.all().strip())
                    .isEqualTo(
                            "kaptan: the cluster runs Kaptan 7.1.0, and this host has Kaptan 7.2.0:"
                                    + " install 7.1.0 here, then join again");
        }
        assertThat(worker.dataDirectory()).doesNotExist();
        assertThat(systemd.get(worker.name()).hasUnit()).isFalse();
        install(worker, OLD);
    }

    private void assertNodes(SimulatedHost server, String release) throws IOException {
        var version = "v1.36.0+kaptan." + release;
        var expected =
                List.of(
                        "first Ready control-plane " + version,
                        "second Ready control-plane " + version,
                        "third Ready control-plane " + version,
                        "worker Ready <none> " + version);
        // Without the column of ages.
        assertThat(server.kubectl("get", "nodes", "--no-headers").lines())
                .map(line -> line.replaceAll(" +\\d\\w* +| +", " "))
                .isEqualTo(expected);
        assertThat(server.kaptan("status")).contains(" first ").doesNotContain(" default ");
        for (var each : systemd.values()) {
            assertThat(each.setting("ExecStart")).contains("/" + release + "/bin/kaptan");
            assertThat(each.calls()).contains("enable");
        }
    }

    private static void rotate(SimulatedHost host) {
        var before = host.kaptan("secrets", "keys").split(" ")[0];
        assertThat(host.kaptan("secrets", "rotate")).contains("Encrypted with a new key");
        assertThat(host.kaptan("secrets", "forget")).contains("Removed " + before);
    }

    private static void refusesToRiskTheClusterWithoutOneHost(
            SimulatedHost host, SimulatedHost down) {
        down.kaptan("down");
        assertThat(host.tryKaptan("restart").errors())
                .contains("would lose its quorum while third does not respond");
        assertThat(host.tryKaptan("secrets", "rotate").errors()).contains("have not reached third");
        down.kaptan("up");
    }

    /** Restarts all control plane hosts at once, as a configuration management tool would. */
    private void upgrade(List<SimulatedHost> planes, SimulatedHost worker)
            throws IOException, InterruptedException, ExecutionException {
        install(worker, NEW);
        assertThat(worker.tryKaptan("restart").errors())
                .contains("upgrade the control plane nodes first");
        for (var host : planes) {
            install(host, NEW);
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var restarts =
                    planes.stream()
                            .map(host -> threads.submit(() -> host.kaptan("restart")))
                            .toList();
            int waited = 0;
            for (var restart : restarts) {
                waited += restart.get().contains(" is restarting") ? 1 : 0;
            }
            assertThat(waited).isEqualTo(2);
        }
        worker.kaptan("restart");
    }

    private static void awaitWrites(ExternalCommand.BackgroundProcess writer) {
        long before = writer.output().lines().count();
        TestCluster.eventually(
                "more writes", LONG, () -> writer.output().lines().count() > before + 6);
    }

    /** A list fails if the host cannot decrypt one of the Secrets. */
    private static void assertNothingIsLost(
            ExternalCommand.BackgroundProcess writer, List<SimulatedHost> planes) {
        awaitWrites(writer);
        var acknowledged = writer.output().lines().toList();
        var template = "-o=go-template={{range .items}}{{base64decode .data.name}} {{end}}";
        for (var host : planes) {
            assertThat(host.kubectl("get", "secrets", template).split(" "))
                    .containsAll(acknowledged);
        }
        System.out.printf(
                "%d acknowledged writes, up to %s%n", acknowledged.size(), acknowledged.getLast());
    }
}
