package dev.kaptan.cli.it;

import static org.assertj.core.api.Assumptions.assumeThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.kaptan.conformance.Form;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.QuickStart;
import dev.kaptan.testing.SimulatedDesktop;
import dev.kaptan.testing.TestParts;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs the quick start and the e2e suite on each form that the command starts. {@code
 * ComposeSuiteIT} has the last one. {@code -Dkaptan.forms.match=TEXT} selects tests by their names.
 */
@Tag("nightly")
@NeedsEngine
class FormsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(18);
    private static final String ALL = "--match=" + System.getProperty("kaptan.forms.match", "");
    private static final String[] SAMPLE = {"--match=Local cluster", "--match=DNS", "--match=Job "};
    private static final String[] IMAGES = {"busybox:1.36", "nginx:1.27", "nginx:1.28"};

    @TempDir private Path scratch;

    @TestFactory
    Stream<DynamicTest> eachFormPassesTheSuite() {
        return TestParts.select(
                List.of(
                        dynamicTest("root on containerd", this::containerd),
                        dynamicTest("root on Docker", this::docker),
                        dynamicTest("a user with Debian 12's pasta", () -> user(false)),
                        dynamicTest("a user with a current pasta", () -> user(true)),
                        dynamicTest("a cluster in a container", this::container),
                        dynamicTest("a clone, and after a load", this::saved)));
    }

    private void containerd() {
        try (var cluster = embedded()) {
            run(Form.CONTAINERD, cluster, ALL);
        }
    }

    private void docker() {
        try (var cluster = LaunchedCluster.up(2)) {
            run(Form.DOCKER, cluster, ALL);
        }
    }

    private void user(boolean currentPasta) {
        assumeThat(RestrictedHost.isSupported()).as("root, uidmap and pasta").isTrue();
        var images = saveImages();
        try (var host = new RestrictedHost(scratch, RestrictedHost.Privileges.SUBORDINATE_IDS)) {
            if (currentPasta) {
                host.useCurrentPasta();
            }
            host.shell("./kaptan up --nodes 2; ./kaptan image load " + images);
            var kubeconfig = host.asRoot().dataDirectory().resolve("kubeconfig");
            run(host.asRoot().command(QuickStart.on(LaunchedCluster.ROOT, kubeconfig)));
            run(host.asRoot().command(Form.USER.command(kubeconfig, ALL)));
        }
    }

    private void container() {
        assumeThat(SimulatedDesktop.isSupported()).as("tools/install-test-tools").isTrue();
        try (var desktop = SimulatedDesktop.start(scratch.resolve("vm"), IMAGES);
                var cluster = LaunchedCluster.up(Map.of("DOCKER_HOST", desktop.dockerHost()), 2)) {
            run(Form.CONTAINER, cluster, ALL);
        }
    }

    private void saved() {
        var export = scratch.resolve("export");
        try (var cluster = embedded()) {
            cluster.get("create", "deployment", "saved", "--image=kaptan.dev/hello:1");
            cluster.get("rollout", "status", "deployment/saved");
            cluster.plainLauncher("snapshot", "export", export.toString(), "--no-passphrase")
                    .orThrow();
            cluster.plainLauncher("snapshot", "save", "one").orThrow();
            cluster.plainLauncher("snapshot", "load", "one").orThrow();
            run(Form.CONTAINERD, cluster, SAMPLE);
        }
        try (var clone = LaunchedCluster.cloneOf(export, 2)) {
            clone.plainLauncher("image", "load", saveImages()).orThrow();
            run(Form.CONTAINERD, clone, SAMPLE);
        }
    }

    private LaunchedCluster embedded() {
        var images = saveImages();
        var cluster = LaunchedCluster.up(2, "--engine=embedded");
        return cluster.started(() -> cluster.plainLauncher("image", "load", images).orThrow());
    }

    private String saveImages() {
        var archive = scratch.resolve("images.tar").toString();
        var script = "docker save \"$@\" >\"$0\" && chmod a+r \"$0\"";
        var command = Stream.concat(Stream.of("sh", "-c", script, archive), Stream.of(IMAGES));
        ExternalCommand.of(command.toArray(String[]::new)).run(TIMEOUT).orThrow();
        return archive;
    }

    private static void run(Form form, LaunchedCluster cluster, String... selection) {
        run(QuickStart.on(LaunchedCluster.ROOT, cluster.kubeconfig()));
        run(form.command(cluster.kubeconfig(), selection));
    }

    private static void run(List<String> command) {
        run(ExternalCommand.of(command.toArray(String[]::new)));
    }

    private static void run(ExternalCommand suite) {
        var result = suite.run(TIMEOUT);
        result.orThrow();
        System.out.println(result.all());
    }
}
