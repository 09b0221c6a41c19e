package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;

import dev.kaptan.runtime.ContainerRuntimeException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

class ReleaseArchiveTest {

    @TempDir private Path directory;

    @Test
    void isParsedFromAUrlAndADigest() {
        var digest = "0123456789abcdef".repeat(4);
        var archive = ReleaseArchive.parse("https://example.org/a/runc.amd64#sha256=" + digest);
        assertThat(archive.fileName()).isEqualTo("runc.amd64");
        assertThat(archive.digest()).isEqualTo(digest);
        assertThatThrownBy(() -> ReleaseArchive.parse("https://example.org/runc"))
                .hasMessageContaining("ADDRESS#sha256=DIGEST");
        assertThatThrownBy(() -> ReleaseArchive.parse("https://example.org/runc#sha256=12"))
                .hasMessageContaining("64 hexadecimal digits");
    }

    @Test
    void isUnpackedOnlyWithTheRightDigest() throws Exception {
        var program = Files.writeString(directory.resolve("runc.amd64"), "program");
        var target = directory.resolve("programs");
        assertThatThrownBy(() -> unpack(program, "0".repeat(64), target))
                .isInstanceOf(ContainerRuntimeException.class)
                .hasMessageContaining("correct the digest or the address");
        assertThat(target).doesNotExist();

        var sha256 = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(program));
        var steps = unpack(program, HexFormat.of().formatHex(sha256), target);
        assertThat(target.resolve("runc.amd64.d/runc")).isExecutable().hasContent("program");
        assertThat(steps).containsExactly("fetching runc.amd64");

        Files.delete(program);
        assertThat(unpack(program, HexFormat.of().formatHex(sha256), target))
                .as("what was fetched is not fetched again")
                .isEmpty();
    }

    /** Otherwise the user would be told to correct a digest that is right. */
    @Test
    void aTruncatedDownloadIsNotReportedAsADigestMismatch() throws Exception {
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 100_000);
                        exchange.getResponseBody().write(new byte[50_000]);
                    }
                });
        server.start();
        try {
            var address = "http://127.0.0.1:%d/runc".formatted(server.getAddress().getPort());
            var archives = List.of(new ReleaseArchive(URI.create(address), "0".repeat(64)));
            var fetched = directory.resolve("fetched");
            assertThatThrownBy(() ->
                            new ReleaseArchiveFetcher(archives, fetched, step -> {})
                                    .unpackInto(directory, directory))
                    .isInstanceOf(ContainerRuntimeException.class)
                    .hasMessageStartingWith(
                            "the container engine cannot be fetched from " + address + ": ");
            assertThat(fetched).isEmptyDirectory();
        } finally {
            server.stop(0);
        }
    }

    private List<String> unpack(Path file, String digest, Path target) throws IOException {
        var steps = new ArrayList<String>();
        var archives = List.of(new ReleaseArchive(file.toUri(), digest));
        new ReleaseArchiveFetcher(archives, directory.resolve("fetched"), steps::add)
                .unpackInto(target, target);
        return steps;
    }
}
