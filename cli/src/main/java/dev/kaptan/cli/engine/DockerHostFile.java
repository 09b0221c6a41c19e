package dev.kaptan.cli.engine;

import dev.kaptan.cli.startup.StartupException;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Remembers which Docker engine a cluster has used, in {@code docker-host} of its data directory:
 * the next start and a reset must find the containers that are there.
 */
public record DockerHostFile(Path dataDirectory) {

    private Path file() {
        return dataDirectory.resolve("docker-host");
    }

    /** Null if the cluster has used none. */
    NodeEngine.@Nullable Docker read() {
        try {
            var host = Files.exists(file()) ? Files.readString(file()).strip() : "";
            return host.isEmpty() ? null : new NodeEngine.Docker(host);
        } catch (IOException e) {
            throw new StartupException("%s cannot be read: %s".formatted(file(), e.getMessage()), e);
        }
    }

    /** The file appears whole. */
    public void write(NodeEngine.Docker engine) throws IOException {
        if (!engine.equals(read())) {
            var scratch = dataDirectory.resolve("docker-host.new");
            Files.writeString(scratch, engine.host() + "\n");
            Files.move(scratch, file(), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    public void forget() throws IOException {
        Files.deleteIfExists(file());
    }
}
