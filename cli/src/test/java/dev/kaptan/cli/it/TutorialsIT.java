package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.kaptan.cli.cluster.FreePorts;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;

/** Runs the commands of each tutorial in one shell, as a user of the archive would. */
@Tag("nightly")
class TutorialsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    @TempDir private Path home;

    /** Puts the current build on the PATH, with free ports instead of the default ones. */
    @BeforeEach
    void install() throws IOException {
        assumeThat(ExternalTools.kubectlInstalled()).as("kubectl is installed").isTrue();
        var ports = FreePorts.find(3);
        var kaptan = Files.createDirectory(home.resolve("bin")).resolve("kaptan");
        Files.writeString(
                kaptan,
                """
                #!/bin/sh
                [ "$1" != up ] || set -- "$@" --port %d --state-port %d
                exec "$BUILD/bin/kaptan" "$@"
                """
                        .formatted(ports.api(), ports.state()));
        Files.setPosixFilePermissions(kaptan, PosixFilePermissions.fromString("rwx------"));
    }

    @AfterEach
    void deleteTheClusterOfAFailedTutorial() {
        if (Files.exists(home.resolve("data/kaptan/default"))) {
            run("kaptan reset");
        }
    }

    @Test
    void gettingStarted() throws IOException {
        assumeThat(ExternalTools.missing()).as("missing tools").isEmpty();

        assertThat(follow("getting-started.md"))
                .contains(
                        "Hello from the guestbook",
                        "Hello from my own image\n",
                        "/ui",
                        "Ada was here");
        assertThat(home.resolve("data/kaptan/default")).doesNotExist();
        assertThat(Files.readString(home.resolve("kubeconfig"))).doesNotContain("kaptan");
    }

    @Test
    void scheduling() throws IOException {
        var output = follow("scheduling.md");

        assertThat(output).contains("node/node-3 drained", "pod/database condition met");
        assertThat(output.substring(output.lastIndexOf("ROLES")))
                .as("the nodes and Pods after the snapshot is loaded")
                .contains("web-", "node-3")
                .doesNotContain("SchedulingDisabled", "database");
    }

    @Test
    void restClients() throws IOException {
        var page = Files.readString(LaunchedCluster.ROOT.resolve("docs/tutorials/rest-clients.md"));
        Files.writeString(home.resolve("Scale.java"), page.split("```java\n")[1].split("```")[0]);
        Files.createSymbolicLink(
                home.resolve("lib"), LaunchedCluster.ROOT.resolve("cli/target/kaptan/lib"));
        Files.createSymbolicLink(
                home.resolve("bin/java"), Path.of(System.getProperty("java.home"), "bin/java"));

        assertThat(follow("rest-clients.md"))
                .containsSubsequence(
                        "deployment.apps/web condition met",
                        "\"replicas\":2",
                        "ADDED web-",
                        "secrets is forbidden",
                        "web: 2 replicas",
                        "web: 3 replicas",
                        "deployments.apps \"missing\" not found",
                        "replaced: 4 replicas",
                        "Success");
    }

    @Test
    void rehearseAnUpgrade() throws IOException {
        assumeThat(ExternalTools.helmInstalled()).as("helm is installed").isTrue();
        var helm = Path.of(ExternalTools.helm());
        if (helm.isAbsolute()) {
            Files.createSymbolicLink(home.resolve("bin/helm"), helm);
        }

        assertThat(follow("rehearse-an-upgrade.md"))
                .containsSubsequence(
                        "deleted PersistentVolumeClaim/data",
                        "changed-secret Secret/login",
                        "\nno findings in");
    }

    @Test
    void javaBuildTools() throws IOException {
        assumeThat(ExternalTools.missing()).as("missing tools").isEmpty();
        ExternalCommand.of("testing/images/build", "registry", "jre")
                .in(LaunchedCluster.ROOT)
                .run(TIMEOUT)
                .orThrow();

        assertThat(follow("java-build-tools.md"))
                .containsSubsequence(
                        "Hello from jib-", "Hello from hello-", "Hello from Quarkus\n");
    }

    private String follow(String tutorial) throws IOException {
        return run(scriptOf(tutorial));
    }

    static String scriptOf(String tutorial) throws IOException {
        return DocumentedCommands.of(
                        LaunchedCluster.ROOT.resolve("docs/tutorials").resolve(tutorial))
                .script();
    }

    private String run(String script) {
        return ExternalCommand.of("bash", "-euxo", "pipefail", "-c", script)
                .in(home)
                .with(
                        Map.of(
                                "PATH", home.resolve("bin") + ":" + System.getenv("PATH"),
                                "BUILD", LaunchedCluster.DIST.toString(),
                                "XDG_DATA_HOME", home.resolve("data").toString(),
                                "XDG_CACHE_HOME", home.resolve("cache").toString(),
                                "KUBECONFIG", home.resolve("kubeconfig").toString(),
                                "KAPTAN_NO_AOT", "yes"))
                .run(TIMEOUT)
                .orThrow();
    }
}
