package dev.kaptan.standalone.store;

import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.Urls;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The file {@code run/store}, which records a cluster's store endpoints as {@code name=value} lines
 * for the launcher and later commands.
 */
public record StoreEndpointsFile(Path dataDirectory) {

    private static final String ENDPOINTS = "endpoints";
    private static final String CA = "ca";
    private static final String CERTIFICATE = "certificate";
    private static final String KEY = "key";

    private Path path() {
        return new DataDirectoryLayout(dataDirectory).storeEndpoints();
    }

    public void write(StoreEndpoints store) throws IOException {
        var text = new StringBuilder();
        append(
                text,
                ENDPOINTS,
                store.uris().stream().map(URI::toString).collect(Collectors.joining(",")));
        var tls = store.tls();
        if (tls != null) {
            append(text, CA, tls.ca());
        }
        var identity = store.identity();
        if (identity != null) {
            append(text, CERTIFICATE, identity.certificate());
            append(text, KEY, identity.key());
        }
        Files.writeString(path(), text);
    }

    /**
     * Reads the recorded endpoints.
     *
     * @throws UserException if no cluster has run in this data directory
     */
    public StoreEndpoints read() throws IOException {
        if (!Files.exists(path())) {
            throw new UserException(
                    "there is no cluster in " + dataDirectory + ": run kaptan up to create one");
        }
        var values =
                Files.readAllLines(path()).stream()
                        .map(line -> line.split("=", 2))
                        .collect(Collectors.toMap(each -> each[0], each -> each[1]));
        var uris =
                Arrays.stream(values.getOrDefault(ENDPOINTS, "").split(","))
                        .map(Urls::parse)
                        .toList();
        return StoreEndpoints.of(
                uris, file(values, CA), file(values, CERTIFICATE), file(values, KEY));
    }

    private static @Nullable Path file(Map<String, String> values, String name) {
        var file = values.get(name);
        return file == null ? null : Path.of(file);
    }

    private static void append(StringBuilder text, String name, Object value) {
        text.append(name).append('=').append(value).append('\n');
    }
}
