package dev.kaptan.gateway.assets;

import dev.kaptan.service.Sha256;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A static file, compressed once in advance. Static files are served without authentication, so
 * each request must be cheap.
 *
 * @param etag the ETag, including the quotes
 */
record StaticFile(String contentType, byte[] compressed, String etag) {

    private static final Map<String, String> CONTENT_TYPES =
            Map.of(
                    "html", "text/html; charset=utf-8",
                    "css", "text/css; charset=utf-8",
                    "js", "text/javascript; charset=utf-8",
                    "svg", "image/svg+xml",
                    "png", "image/png");

    /** Reads a file from the class path. */
    static StaticFile read(String resource) {
        var ending = resource.substring(resource.lastIndexOf('.') + 1);
        try (var file = open(resource)) {
            return of(Objects.requireNonNull(CONTENT_TYPES.get(ending), resource), file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static InputStream open(String resource) throws FileNotFoundException {
        var file = StaticFile.class.getResourceAsStream(resource);
        if (file == null) {
            throw new FileNotFoundException(resource + " is missing from the class path");
        }
        return file;
    }

    private static StaticFile of(String contentType, InputStream file) throws IOException {
        var compressed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(compressed)) {
            file.transferTo(out);
        }
        var bytes = compressed.toByteArray();
        return new StaticFile(
                contentType, bytes, '"' + HexFormat.of().formatHex(Sha256.of(bytes)) + '"');
    }

    InputStream uncompressed() throws IOException {
        return new GZIPInputStream(new ByteArrayInputStream(compressed));
    }
}
