package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Cuts the power after each command that writes, and at random changes that it makes to a
 * directory. {@code -Dkaptan.cuts=N} sets the number of those, and {@code -Dkaptan.seed=N} repeats
 * their choice.
 */
@Tag("nightly")
@EnabledIf(
        value = "dev.kaptan.cli.it.LoopFileSystem#isSupported",
        disabledReason = "needs root and loop devices")
class PowerCutSeriesIT {

    private static final int CUTS = Integer.getInteger("kaptan.cuts", 3);
    private static final long SEED = Long.getLong("kaptan.seed", System.nanoTime());

    private final SplittableRandom random = new SplittableRandom(SEED);
    private int changes;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up",
                "snapshot save one",
                "snapshot load one",
                "backup FILE --without-keys",
                "restore FILE --force",
                "secrets rotate",
                "secrets forget",
                "certificates renew",
                "kubeconfig --merge"
            })
    void theClusterStartsWithWhatWasAcknowledged(String command, @TempDir Path directory)
            throws Exception {
        System.out.println("kaptan.seed=" + SEED);
        try (var host = new PowerCutScenario(directory)) {
            var arguments = command.replace("FILE", host.disk.root() + "/backup").split(" ", -1);
            int total = 0;
            for (int cut = 0; cut <= CUTS; cut++) {
                if (command.equals("up")) {
                    host.run("reset");
                    Files.createDirectories(host.data);
                } else {
                    prepare(host, command);
                }
                // The first run is complete, and counts the changes.
                boolean done =
                        cut(
                                host,
                                cut == 0 ? Integer.MAX_VALUE : 1 + random.nextInt(total),
                                arguments);
                total = cut == 0 ? Math.max(1, changes) : total;
                verify(host, command, done);
            }
        }
    }

    private static void prepare(PowerCutScenario host, String command) throws IOException {
        host.cluster.start();
        host.writeSecret("old");
        host.writeVolume("old");
        host.run("snapshot", "save", "one");
        host.run("backup", host.disk.root() + "/backup", "--without-keys");
        host.writeSecret("new");
        host.writeVolume("new");
        Files.createDirectories(host.userKubeconfig.resolveSibling(""));
        Files.deleteIfExists(host.userKubeconfig.resolveSibling("config.lock"));
        if (command.equals("secrets forget")) {
            host.run("secrets", "rotate");
        } else if (command.startsWith("restore")) {
            host.run("down");
        }
    }

    private boolean cut(PowerCutScenario host, int atChange, String[] command) throws IOException {
        changes = 0;
        try (var watcher = host.data.getFileSystem().newWatchService()) {
            for (var name :
                    List.of(
                            "",
                            "data",
                            "data/pki",
                            "data/snapshots",
                            "data/nodes/node-1",
                            "kube")) {
                var directory = host.disk.root().resolve(name);
                if (Files.isDirectory(directory)) {
                    directory.register(
                            watcher,
                            StandardWatchEventKinds.ENTRY_CREATE,
                            StandardWatchEventKinds.ENTRY_DELETE);
                }
            }
            return host.cutDuring(() -> count(watcher) >= atChange, command);
        }
    }

    private int count(WatchService watcher) {
        for (var key = watcher.poll(); key != null; key = watcher.poll()) {
            changes += key.pollEvents().size();
            key.reset();
        }
        return changes;
    }

    private static void verify(PowerCutScenario host, String command, boolean done)
            throws IOException {
        if (command.equals("up")) {
            host.cluster.start();
            host.run("status");
            return;
        }
        var value = host.startAndReadSecret();
        assertThat(host.volumeFile()).as("the volume matches the store").hasContent(value);
        if (command.contains("load") || command.startsWith("restore")) {
            assertThat(value).isIn(done ? List.of("old") : List.of("old", "new"));
            return;
        }
        assertThat(value).isEqualTo("new");
        if (command.startsWith("kubeconfig") && (done || Files.exists(host.userKubeconfig))) {
            assertThat(host.userKubeconfig).content().contains(host.cluster.server().toString());
        } else if (command.contains("save") || command.startsWith("backup")) {
            host.run("down");
            host.run(
                    command.contains("save")
                            ? new String[] {"snapshot", "load", "one"}
                            : new String[] {"restore", host.disk.root() + "/backup", "--force"});
            var saved = host.startAndReadSecret();
            assertThat(saved).isIn(done ? List.of("new") : List.of("old", "new"));
            assertThat(host.volumeFile()).hasContent(saved);
        }
    }
}
