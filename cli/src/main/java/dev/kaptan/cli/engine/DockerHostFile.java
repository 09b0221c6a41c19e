package dev.kaptan.cli.engine;

import dev.kaptan.cli.datadir.DataDirectoryLayout;
import dev.kaptan.cli.startup.StartupException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Records which Docker engine a cluster used, in the file {@code docker-host} of its data
 * directory, so that the next start and a reset find its containers.
 */
public record DockerHostFile(Path dataDirectory) {

    private Path file() {
        return new DataDirectoryLayout(dataDirectory).dockerHost();
    }

    /** Returns the recorded engine, or null if the cluster has not used Docker. */
    NodeEngine.@Nullable Docker read() {
        try {
            var host = Files.exists(file()) ? Files.readString(file()).strip() : "";
            return host.isEmpty() ? null : new NodeEngine.Docker(host);
        } catch (IOException e) {
            throw new StartupException("cannot read %s: %s".formatted(file(), e.getMessage()), e);
        }
    }

    /** Writes the file atomically. */
    public void write(NodeEngine.Docker engine) throws IOException {
        if (!engine.equals(read())) {
            var scratch = dataDirectory.resolve("docker-host.new");
            Files.writeString(scratch, engine.host() + "\n");
            Files.move(scratch, file(), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    public void delete() throws IOException {
        Files.deleteIfExists(file());
    }
}
