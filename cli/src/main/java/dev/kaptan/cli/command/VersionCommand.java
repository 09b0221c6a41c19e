package dev.kaptan.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.service.FileLimit;
import dev.kaptan.standalone.supervisor.install.Installation;

import picocli.CommandLine.Command;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Prints the version of Kaptan and of the Kubernetes API that it serves, and its commit. */
@Command(
        name = "version",
        description = "Print the versions of Kaptan and of its Kubernetes API, and its commit.",
        footer = "  kaptan version")
final class VersionCommand implements Callable<Integer> {

    /** Written by tools/update-distribution. In a jar, each commit would outdate the caches. */
    private static final String COMMIT_FILE = "commit";

    @Override
    public Integer call() throws IOException {
        System.out.println(describe(Installation.current()));
        return 0;
    }

    static String describe(Installation installation) throws IOException {
        return "Kaptan %s, Kubernetes API %s, commit %s"
                .formatted(
                        Installation.version(),
                        KubernetesRelease.DEFAULT.gitVersion(),
                        commitOf(installation).map(String::strip).orElse("unknown"));
    }

    /** The native executable is a single file, so it has the commit as a resource. */
    private static Optional<String> commitOf(Installation installation) throws IOException {
        try (var resource = VersionCommand.class.getResourceAsStream(COMMIT_FILE)) {
            if (resource != null) {
                return Optional.of(new String(resource.readAllBytes(), UTF_8));
            }
        }
        var file = installation.home().resolve(COMMIT_FILE);
        return Files.isRegularFile(file)
                ? Optional.of(FileLimit.SETTINGS.readString(file))
                : Optional.empty();
    }
}
