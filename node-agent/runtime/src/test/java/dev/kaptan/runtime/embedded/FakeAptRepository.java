package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.service.Program;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A package mirror on loopback that serves the engine's packages and can truncate downloads. */
final class FakeAptRepository implements AutoCloseable {

    private static final int PROGRAM_BYTES = 300_000;

    /** The programs of each package. */
    private static final Map<String, List<String>> PACKAGES =
            Map.of(
                    "containerd", List.of("containerd", "containerd-shim-runc-v2", "ctr"),
                    "runc", List.of("runc"),
                    "containernetworking-plugins",
                            List.of("cni/bridge", "cni/host-local", "cni/portmap", "cni/loopback"),
                    "iptables", List.of("xtables-nft-multi"),
                    "nftables", List.of("nft"),
                    "iproute2", List.of("ip", "bridge"));

    private final Path directory;
    private final Path files;
    private final HttpServer server;

    /** Whether the connection is closed in the middle of each package. */
    volatile boolean truncatesDownloads;

    /** The {@code Range} headers of requests that resume a download. */
    final Queue<String> ranges = new ConcurrentLinkedQueue<>();

    FakeAptRepository(Path directory) throws Exception {
        this.directory = directory;
        files = Files.createDirectories(directory.resolve("mirror"));
        publish("1", "exit 0");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    /** Replaces all packages. Each program prints its name and version, then runs a shell line. */
    void publish(String version, String line) throws Exception {
        var index = new StringBuilder();
        for (var name : PACKAGES.keySet()) {
            index.append(pack(directory.resolve(name), name, version, line));
        }
        Files.writeString(files.resolve("Packages"), index);
    }

    /** Returns settings that restrict apt to this mirror. */
    List<String> settings(Path directory) throws IOException {
        var sources = directory.resolve("sources.list");
        Files.writeString(
                sources,
                "deb [trusted=yes] http://127.0.0.1:%d ./\n"
                        .formatted(server.getAddress().getPort()));
        var status = Files.writeString(directory.resolve("status"), "");
        return List.of(
                "Dir::Etc::sourcelist=" + sources,
                "Dir::Etc::sourceparts=/dev/null",
                "Dir::State::status=" + status,
                "Acquire::http::Proxy=DIRECT",
                "Acquire::Retries=0");
    }

    /** Returns the package's part of the index. */
    private String pack(Path tree, String name, String version, String line) throws Exception {
        var control =
                """
                Package: %s
                Version: %s
                Architecture: all
                Maintainer: nobody <nobody@example.com>
                Description: for a test
                """
                        .formatted(name, version);
        Files.writeString(
                Files.createDirectories(tree.resolve("DEBIAN")).resolve("control"), control);
        var program = new byte[PROGRAM_BYTES];
        new Random(name.hashCode()).nextBytes(program);
        Files.write(Files.createDirectories(tree.resolve("usr/share")).resolve(name), program);
        for (var each : PACKAGES.get(name)) {
            var script = tree.resolve("usr/bin").resolve(each);
            Files.createDirectories(script.getParent());
            Files.writeString(script, "#!/bin/sh\necho %s %s\n%s\n".formatted(each, version, line));
            assertThat(script.toFile().setExecutable(true)).isTrue();
        }
        var archive = files.resolve(name + "_1_all.deb");
        var packed =
                Program.of("dpkg-deb", "-Znone", "--build", tree.toString(), archive.toString())
                        .run();
        assertThat(packed.succeeded()).as(packed.reason()).isTrue();
        var digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(archive));
        return control
                + "Filename: ./%s\nSize: %d\nSHA256: %s\n\n"
                        .formatted(
                                archive.getFileName(),
                                Files.size(archive),
                                HexFormat.of().formatHex(digest));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var file = files.resolve(exchange.getRequestURI().getPath().replaceFirst("^[/.]+", ""));
            if (!Files.isRegularFile(file)) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            var bytes = Files.readAllBytes(file);
            var range = exchange.getRequestHeaders().getFirst("Range");
            int start = 0;
            if (range != null) {
                ranges.add(range);
                start = Integer.parseInt(range.replaceAll("\\D", ""));
                exchange.getResponseHeaders()
                        .set(
                                "Content-Range",
                                "bytes %d-%d/%d".formatted(start, bytes.length - 1, bytes.length));
            }
            int length = bytes.length - start;
            exchange.sendResponseHeaders(range == null ? 200 : 206, length);
            boolean whole = !truncatesDownloads || !file.toString().endsWith(".deb");
            exchange.getResponseBody().write(bytes, start, whole ? length : length / 2);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
