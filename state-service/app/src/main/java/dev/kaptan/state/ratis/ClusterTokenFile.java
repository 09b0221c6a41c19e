package dev.kaptan.state.ratis;

import dev.kaptan.state.codec.ChecksummedTextFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file in the data directory that holds the cluster token of a restored cluster. It overrides
 * the configured token, which is still that of the old cluster.
 */
public final class ClusterTokenFile {

    private ClusterTokenFile() {}

    /**
     * Returns the token stored in the directory, or the configured one if there is none.
     *
     * @throws IOException if the token file is corrupt
     */
    public static String of(Path directory, String setting) throws IOException {
        var file = file(directory);
        return Files.exists(file) ? ChecksummedTextFile.read(file) : setting;
    }

    static void write(Path directory, String token) throws IOException {
        ChecksummedTextFile.write(file(directory), token);
    }

    private static Path file(Path directory) {
        return directory.resolve("cluster-token");
    }
}
