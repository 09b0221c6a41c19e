package dev.kaptan.cli.it;

import dev.kaptan.testing.ExternalCommand;

import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Locates the command-line tools that the tests use to drive the cluster. */
final class ExternalTools {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private ExternalTools() {}

    static boolean kubectlInstalled() {
        var missing = new ArrayList<String>();
        require(missing, "kubectl", "kubectl", "version", "--client");
        return missing.isEmpty();
    }

    /**
     * Returns the Helm installed by {@code tools/install-test-tools}, or else the one on the PATH.
     */
    static String helm() {
        var folder = ExternalCommand.TOOLS;
        var installed = Path.of(folder, "helm");
        return Files.isExecutable(installed) ? installed.toString() : "helm";
    }

    static boolean helmInstalled() {
        var missing = new ArrayList<String>();
        require(missing, "helm", helm(), "version");
        return missing.isEmpty() && kubectlInstalled();
    }

    static boolean clientsInstalled() {
        var missing = new ArrayList<String>();
        require(missing, "etcdctl", "etcdctl", "version");
        return missing.isEmpty() && kubectlInstalled();
    }

    static List<String> missing() {
        var missing = new ArrayList<String>();
        require(missing, "Docker engine", "docker", "version");
        require(missing, "image busybox:1.36", "docker", "image", "inspect", "busybox:1.36");
        require(missing, "image nginx:1.27", "docker", "image", "inspect", "nginx:1.27");
        require(missing, "kubectl", "kubectl", "version", "--client");
        require(missing, "etcdctl", "etcdctl", "version");
        return missing;
    }

    private static void require(List<String> missing, String what, String... command) {
        try {
            if (ExternalCommand.of(command).run(TIMEOUT).exitCode() != 0) {
                missing.add(what);
            }
        } catch (UncheckedIOException e) {
            missing.add(what);
        }
    }
}
