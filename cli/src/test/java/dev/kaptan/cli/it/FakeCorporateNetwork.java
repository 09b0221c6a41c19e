package dev.kaptan.cli.it;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;

import dev.kaptan.testing.ExternalCommand;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * Simulates a corporate network on loopback: servers in the domain {@code company.test}, which DNS
 * cannot resolve, behind a proxy and with certificates from a private CA.
 */
final class FakeCorporateNetwork implements AutoCloseable {

    private static final char[] PASSWORD = "changeit".toCharArray();
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final HttpsServer server;
    private final ServerSocket proxy;
    private final Path authority;
    private final Map<String, byte[]> files = new ConcurrentHashMap<>();

    /** The targets of the proxy's CONNECT requests, as {@code host:port}. */
    final Queue<String> connections = new ConcurrentLinkedQueue<>();

    FakeCorporateNetwork(Path directory) throws IOException, GeneralSecurityException {
        var store = directory.resolve("company.p12");
        key(store, "authority", "CN=Company", "-ext", "bc:critical=ca:true");
        key(store, "server", "CN=server", "-signer", "authority", "-ext", "san=dns:*.company.test");
        var keys = KeyStore.getInstance(store.toFile(), PASSWORD);
        var pem =
                Base64.getMimeEncoder()
                        .encodeToString(keys.getCertificate("authority").getEncoded());
        authority =
                Files.writeString(
                        directory.resolve("company.crt"),
                        "-----BEGIN CERTIFICATE-----\n" + pem + "\n-----END CERTIFICATE-----\n");
        keys.deleteEntry("authority");
        var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD);
        var tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        var loopback = InetAddress.getLoopbackAddress();
        server = HttpsServer.create(new InetSocketAddress(loopback, 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::handle);
        server.start();
        proxy = new ServerSocket(0, 0, loopback);
        Thread.startVirtualThread(this::accept);
    }

    private static void key(Path store, String alias, String name, String... more) {
        var args =
                new String[] {
                    Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                    "-genkeypair",
                    "-keyalg",
                    "EC",
                    "-validity",
                    "2",
                    "-storepass",
                    new String(PASSWORD),
                    "-keystore",
                    store.toString(),
                    "-alias",
                    alias,
                    "-dname",
                    name
                };
        var all = new ArrayList<>(List.of(args));
        all.addAll(List.of(more));
        ExternalCommand.of(all.toArray(String[]::new)).run(TIMEOUT).orThrow();
    }

    /** Returns the environment variables that a user of this network sets. */
    Map<String, String> variables() {
        return Map.of(
                "HTTPS_PROXY",
                "http://127.0.0.1:" + proxy.getLocalPort(),
                "SSL_CERT_FILE",
                authority.toString());
    }

    /**
     * Serves content at a path on all servers.
     *
     * @param type the content type
     */
    void serve(String path, String type, byte[] content) {
        files.put(path, content);
        files.put("type of " + path, type.getBytes(StandardCharsets.UTF_8));
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = exchange.getRequestURI().getPath();
            var content = files.get(path);
            if (content == null) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            var type = new String(files.get("type of " + path), StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", type);
            boolean head = exchange.getRequestMethod().equals("HEAD");
            if (head) {
                exchange.getResponseHeaders().set("Content-Length", "" + content.length);
            }
            exchange.sendResponseHeaders(200, head ? -1 : content.length);
            if (!head) {
                exchange.getResponseBody().write(content);
            }
        }
    }

    private void accept() {
        while (!proxy.isClosed()) {
            try {
                var client = proxy.accept();
                Thread.startVirtualThread(() -> connect(client));
            } catch (IOException closed) {
                return;
            }
        }
    }

    /** Every host name is routed to the same server. */
    private void connect(Socket client) {
        try (client;
                var target =
                        new Socket(
                                InetAddress.getLoopbackAddress(), server.getAddress().getPort())) {
            connections.add(head(client.getInputStream()).split(" ")[1]);
            client.getOutputStream()
                    .write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            var back = Thread.startVirtualThread(() -> copy(target, client));
            copy(client, target);
            back.join();
        } catch (IOException | InterruptedException gone) {
            // the client retries if it needs to
        }
    }

    private static String head(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                throw new IOException("no request");
            }
            head.append((char) next);
        }
        return head.toString();
    }

    private static void copy(Socket from, Socket to) {
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            in.transferTo(out);
            to.shutdownOutput();
        } catch (IOException ended) {
            // the other direction ends too
        }
    }

    @Override
    public void close() throws IOException {
        proxy.close();
        server.stop(0);
    }
}
