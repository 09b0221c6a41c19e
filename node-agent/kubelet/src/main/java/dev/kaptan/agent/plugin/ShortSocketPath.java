package dev.kaptan.agent.plugin;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reaches a socket whose path is too long through a temporary link to its directory. */
final class ShortSocketPath implements Closeable {
    /** The lower of Linux's and macOS's limits (sockaddr_un), as the JDK applies it. */
    private static final int MAX_LENGTH = 102;

    private final Path socket;
    private final @Nullable Path link;

    ShortSocketPath(Path socket) throws IOException {
        this.socket = socket;
        this.link =
                socket.toString().getBytes(StandardCharsets.UTF_8).length > MAX_LENGTH
                        ? Files.createSymbolicLink(
                                Files.createTempDirectory("k").resolve("d"),
                                socket.resolveSibling(""))
                        : null;
    }

    UnixDomainSocketAddress address() {
        return UnixDomainSocketAddress.of(
                link == null ? socket : link.resolve(socket.getFileName()));
    }

    @Override
    public void close() throws IOException {
        if (link != null) {
            Files.delete(link);
            Files.delete(link.resolveSibling(""));
        }
    }
}
