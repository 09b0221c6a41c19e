package dev.kaptan.cli.envtest;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.text.ShellQuoting;
import dev.kaptan.runtime.adapter.GoArchitectures;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.supervisor.install.Installation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Writes a folder with the {@code etcd}, {@code kube-apiserver} and {@code kubectl} that envtest
 * runs, and a {@code setup-envtest} for Makefiles.
 */
public record EnvtestAssets(Installation installation, KubernetesRelease release) {

    private static final String SETUP_ENVTEST = "setup-envtest";
    private static final Duration NEVER_OUTDATED = Duration.ofDays(3650);

    private static final String HEADER =
            "#!/bin/sh\n"
                + "# Written by kaptan envtest. Run that command again after moving or upgrading"
                + " Kaptan or Java.\n";

    /**
     * Writes the programs into {@code k8s/VERSION-OS-ARCH} below a root, the layout of
     * setup-envtest and kube-api-test, and returns that folder.
     *
     * @throws UserException if the folder has programs that Kaptan did not write
     */
    public Path write(Path root) throws IOException {
        var folder =
                Files.createDirectories(root.toAbsolutePath().resolve("k8s").resolve(folderName()));
        var scripts =
                Map.of(
                        "etcd",
                        script(
                                "etcd",
                                installation.commandLines().helper(EtcdStub.class.getName())),
                        "kube-apiserver",
                        script("kube-apiserver", apiServer(folder)),
                        "kubectl",
                        kubectlScript(),
                        SETUP_ENVTEST,
                        setupScript(root.toAbsolutePath()));
        for (var name : scripts.keySet()) {
            requireOwn(folder.resolve(name));
        }
        for (var script : scripts.entrySet()) {
            DurableFiles.write(
                    folder.resolve(script.getKey()),
                    script.getValue(),
                    DurableFiles.Mode.EXECUTABLE);
        }
        // A Makefile replaces its setup-envtest with the original if that looks out of date.
        Files.setLastModifiedTime(
                folder.resolve(SETUP_ENVTEST), FileTime.from(Instant.now().plus(NEVER_OUTDATED)));
        return folder;
    }

    private String folderName() {
        var version = release.gitVersion().replaceAll("^v|\\+.*", "");
        var os = System.getProperty("os.name").startsWith("Mac") ? "darwin" : "linux";
        return version
                + "-"
                + os
                + "-"
                + GoArchitectures.architecture(System.getProperty("os.arch"));
    }

    private static void requireOwn(Path program) throws IOException {
        if (!Files.exists(program)) {
            return;
        }
        try (var in = Files.newInputStream(program)) {
            if (!HEADER.equals(
                    new String(in.readNBytes(HEADER.length()), StandardCharsets.UTF_8))) {
                throw new UserException(
                        program + " was not written by kaptan envtest: choose another --directory");
            }
        }
    }

    private List<String> apiServer(Path folder) throws IOException {
        var properties =
                List.of(
                        "-Dlogback.configurationFile=logback-quiet.xml",
                        "-D"
                                + EnvtestApiServer.ERROR_FILE
                                + "="
                                + folder.resolve("start-error.txt"));
        var command =
                new ArrayList<>(
                        installation
                                .commandLines()
                                .testServer(properties, EnvtestApiServer.class.getName()));
        command.add("--emulated-version=" + release);
        return command;
    }

    /** envtest runs each program with {@code --help} first, which must be quick. */
    private String script(String name, List<String> command) {
        return HEADER
                + """
                case ${1:-} in -h | --help | --version) echo "%s for tests, served by Kaptan %s"; exit ;; esac
                exec %s "$@"
                """
                        .formatted(name, release.gitVersion(), quote(command));
    }

    private static String quote(List<String> command) {
        return command.stream().map(ShellQuoting::alwaysQuote).collect(Collectors.joining(" "));
    }

    /** Makefiles need one word for {@code kaptan envtest}, because they also use it as a target. */
    private String setupScript(Path root) {
        return HEADER
                + "KAPTAN_CHECKOUT=%s exec %s envtest --directory %s \"$@\"\n"
                        .formatted(
                                ShellQuoting.alwaysQuote(
                                        Objects.toString(installation.checkout(), "")),
                                quote(installation.launcher()),
                                ShellQuoting.alwaysQuote(root.toString()));
    }

    /** Runs the user's kubectl, and not another such script on the PATH. */
    private static String kubectlScript() {
        return HEADER
                + """
                IFS=:
                for directory in $PATH; do
                    [ ! -x "$directory/kubectl" ] || head -c 99 "$directory/kubectl" | grep -q 'kaptan envtest' || exec "$directory/kubectl" "$@"
                done
                echo "kubectl is not installed: see https://kubernetes.io/docs/tasks/tools/" >&2
                exit 127
                """;
    }
}
