package dev.kaptan.standalone.join;

import dev.kaptan.helpers.UserException;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * A node's record of the cluster that it joined, saved in the file {@code joined} of its data
 * directory.
 *
 * @param server the API server's URL
 * @param node the node name
 * @param address the address at which the API server reaches the node
 * @param podRange the cluster's IPv4 Pod CIDR
 * @param serviceRange the Service CIDR, or one of each IP family with a comma between them
 */
public record JoinedNodeConfig(
        String server, String node, String address, String podRange, String serviceRange) {

    private static final String FILE = "joined";

    /** Reads the file; returns null if this host has not joined a cluster. */
    public static @Nullable JoinedNodeConfig read(Path dataDirectory) {
        var file = dataDirectory.resolve(FILE);
        if (!Files.exists(file)) {
            return null;
        }
        var values = new Properties();
        try {
            values.load(new StringReader(FileLimit.SETTINGS.readString(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be read", e);
        }
        return new JoinedNodeConfig(
                value(values, file, "server"),
                value(values, file, "node"),
                value(values, file, "address"),
                value(values, file, "pods"),
                value(values, file, "services"));
    }

    private static String value(Properties values, Path file, String key) {
        var value = values.getProperty(key);
        if (value == null) {
            throw new UserException(
                    file + " has no entry for '" + key + "': join again after kaptan reset");
        }
        return value;
    }

    /** Writes the file atomically. */
    void write(Path dataDirectory) throws IOException {
        DurableFiles.write(
                dataDirectory.resolve(FILE),
                "server=%s\nnode=%s\naddress=%s\npods=%s\nservices=%s\n"
                        .formatted(server, node, address, podRange, serviceRange));
    }
}
