package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.service.Sha256;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.GZIPOutputStream;

/** Tests the download of release archives against a local server. */
class ReleaseArchiveFetcherTest {

    private static final byte[] RUNC = "the program runc".getBytes(UTF_8);

    @TempDir private Path directory;

    private final List<String> steps = new ArrayList<>();
    private HttpServer server;
    private HttpDownloader downloader = new HttpDownloader(Map.of(), Duration.ofMinutes(1));
    private volatile HttpHandler handler = exchange -> send(exchange, RUNC);

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> handler.handle(exchange));
        server.start();
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    @Test
    void takesOnlyTheNamedProgramsFromAnArchive() throws IOException {
        byte[] tar = tar("bin/containerd", "bin/containerd-stress", "./ctr");
        handler = exchange -> send(exchange, tar);
        fetch(new ReleaseArchive(local("c.tar.gz"), Sha256.hex(tar), List.of("containerd", "ctr")));
        var unpacked = programs().resolve("c.tar.gz");
        assertThat(unpacked.toFile().list()).containsExactlyInAnyOrder("containerd", "ctr");
        assertThat(unpacked.resolve("containerd")).isExecutable().hasContent("bin/containerd");
    }

    @Test
    void thePinnedArchivesMakeACompleteEngineWithTheHostsIptables() throws IOException {
        Files.createDirectories(programs());
        assertThat(Files.createFile(programs().resolve("iptables")).toFile().setExecutable(true))
                .isTrue();
        for (var pinned : ReleaseArchive.pinned("amd64")) {
            byte[] body = pinned.isTar() ? tar(pinned.programs().toArray(String[]::new)) : RUNC;
            handler = exchange -> send(exchange, body);
            fetch(
                    new ReleaseArchive(
                            local(pinned.fileName()), Sha256.hex(body), pinned.programs()));
        }
        assertThat(EngineBinaries.below(programs())).isPresent();
    }

    @Test
    void rejectsAFileWithAnotherDigest() {
        handler = exchange -> send(exchange, "a proxy's login page".getBytes(UTF_8));
        assertThatThrownBy(() -> fetch(runc()))
                .hasMessageContaining("instead of " + Sha256.hex(RUNC));
        assertThat(programs()).doesNotExist();
    }

    @Test
    void reportsATruncatedDownloadAndRepeatsIt() throws IOException {
        handler =
                exchange -> {
                    try (exchange) {
                        sendHalf(exchange);
                    }
                };
        assertThatThrownBy(() -> fetch(runc()))
                .hasMessageStartingWith(
                        "a container engine cannot be fetched from " + local("runc.amd64"));
        assertThat(programs()).doesNotExist();

        handler = exchange -> send(exchange, RUNC);
        fetch(runc());
        assertThat(programs().resolve("runc.amd64/runc")).isExecutable().hasBinaryContent(RUNC);
    }

    @Test
    void givesUpOnAStalledDownload() {
        handler = ReleaseArchiveFetcherTest::sendHalf;
        downloader = new HttpDownloader(Map.of(), Duration.ofMillis(100));
        assertThatThrownBy(() -> fetch(runc())).hasMessageContaining("stopped responding");
    }

    @Test
    void reportsAnErrorStatus() {
        handler = exchange -> sendStatus(exchange, 404);
        assertThatThrownBy(() -> fetch(runc())).hasMessageContaining("status 404");
    }

    @Test
    void reusesACompleteDownload() throws IOException {
        var fetcher = new ReleaseArchiveFetcher(List.of(runc()), downloader, steps::add);
        fetcher.unpack(directory, directory.resolve("first"));
        fetcher.unpack(directory, directory.resolve("second"));
        assertThat(steps).containsExactly("fetching runc.amd64");
    }

    @Test
    void followsARedirectThroughTheProxyWithItsCredentials() throws IOException {
        var requests = new CopyOnWriteArrayList<String>();
        handler =
                exchange -> {
                    requests.add(
                            exchange.getRequestURI()
                                    + " "
                                    + exchange.getRequestHeaders().getFirst("Proxy-Authorization"));
                    if (requests.size() == 1) {
                        exchange.getResponseHeaders().set("Location", "http://assets.invalid/1");
                        sendStatus(exchange, 302);
                    } else {
                        send(exchange, RUNC);
                    }
                };
        downloader =
                new HttpDownloader(
                        Map.of("http_proxy", "http://a:b@" + local("").getAuthority()),
                        Duration.ofMinutes(1));
        fetch(
                new ReleaseArchive(
                        URI.create("http://releases.invalid/runc"),
                        Sha256.hex(RUNC),
                        List.of("runc")));
        assertThat(requests)
                .containsExactly(
                        "http://releases.invalid/runc Basic YTpi",
                        "http://assets.invalid/1 Basic YTpi");
    }

    private void fetch(ReleaseArchive archive) throws IOException {
        new ReleaseArchiveFetcher(List.of(archive), downloader, steps::add)
                .unpack(directory.resolve("downloads"), programs());
    }

    private Path programs() {
        return directory.resolve("programs");
    }

    private ReleaseArchive runc() {
        return new ReleaseArchive(local("runc.amd64"), Sha256.hex(RUNC), List.of("runc"));
    }

    private URI local(String name) {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/" + name);
    }

    private static void send(HttpExchange exchange, byte[] body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private static void sendStatus(HttpExchange exchange, int status) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, -1);
        }
    }

    private static void sendHalf(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, RUNC.length);
        exchange.getResponseBody().write(RUNC, 0, RUNC.length / 2);
        exchange.getResponseBody().flush();
    }

    /** Returns an archive in which each file contains its name. */
    private static byte[] tar(String... names) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
            for (var name : names) {
                var entry = new TarArchiveEntry(name);
                entry.setSize(name.length());
                tar.putArchiveEntry(entry);
                tar.write(name.getBytes(UTF_8));
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }
}
