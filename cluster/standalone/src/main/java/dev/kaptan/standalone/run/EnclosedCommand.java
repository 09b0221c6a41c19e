package dev.kaptan.standalone.run;

import dev.kaptan.helpers.UserException;
import dev.kaptan.linux.Enclosure;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.embedded.NetworkToolsFetcher;
import dev.kaptan.standalone.engine.DockerEndpointFinder;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.platform.ExternalPrograms;
import dev.kaptan.standalone.platform.UserDirectories;
import dev.kaptan.standalone.platform.rootless.EnclosureNamespaces;
import dev.kaptan.standalone.supervisor.install.CommandLineBuilder;
import dev.kaptan.standalone.supervisor.install.Installation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Runs a command of Kaptan again in an {@link Enclosure}. When it ends, the kernel removes its
 * processes, mounts, interfaces and rules, and a shell its files and cgroups. It ends as soon as
 * this process does, even by SIGKILL.
 *
 * @param egress whether Pods may reach other hosts
 */
public record EnclosedCommand(List<String> arguments, boolean egress) {

    /** Returns the data directory that keeps the programs which the host lacks. */
    static Path downloads() {
        return UserDirectories.cache().resolve("kaptan/rehearse");
    }

    /** Returns the data directory of an enclosure's node. */
    static Path node(Path enclosure) {
        return enclosure.resolve("node");
    }

    /**
     * Returns the command's exit code once nothing is left of it.
     *
     * @param progress receives a message for each download
     * @throws UserException unless this process is root on Linux, and has the programs
     */
    public int run(Consumer<String> progress) throws IOException, InterruptedException {
        EmbeddedNode.requireRoot();
        if (egress && !ExternalPrograms.isInstalled("pasta")) {
            throw new UserException("--allow egress needs pasta: install the package passt");
        }
        var engine = EngineSelector.directory(downloads());
        EmbeddedEngine.install(engine, progress);
        var tools = new NetworkToolsFetcher(NetworkToolsFetcher.directory(engine));
        if (tools.needsFetch()) {
            tools.fetch(progress);
        }
        var keeper =
                new ProcessBuilder(command())
                        .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        try {
            return keeper.waitFor();
        } finally {
            keeper.getOutputStream().close();
            keeper.waitFor();
        }
    }

    private List<String> command() throws IOException {
        var directory = downloads().resolve(UUID.randomUUID().toString().substring(0, 8));
        var cgroup = EmbeddedEngine.cgroup(EngineSelector.directory(node(directory)));
        var command = new ArrayList<>(EnclosureNamespaces.enter(directory, cgroup, egress));
        command.addAll(
                Installation.current()
                        .commandLines()
                        .testServer(properties(directory), CommandLineBuilder.MAIN_CLASS));
        command.addAll(arguments);
        return command;
    }

    private static List<String> properties(Path directory) {
        var properties =
                new ArrayList<>(
                        List.of(
                                "-D" + Enclosure.PROPERTY + "=" + directory,
                                "-Djava.io.tmpdir=" + directory.resolve("tmp"),
                                "-Dlogback.configurationFile=logback-quiet.xml"));
        var docker = DockerEndpointFinder.current().find();
        if (docker != null || Files.exists(Path.of(DockerSettings.DEFAULT_SOCKET))) {
            properties.add(
                    "-Dkaptan.agent.image-source="
                            + Objects.requireNonNullElse(docker, DockerSettings.DEFAULT_HOST));
        }
        return properties;
    }
}
