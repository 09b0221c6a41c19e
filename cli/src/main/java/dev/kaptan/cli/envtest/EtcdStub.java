package dev.kaptan.cli.envtest;

import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * The {@code etcd} of an envtest folder. It only reports that it is healthy, because the API server
 * keeps its data in memory. It uses nothing but the JDK, since envtest waits for it first.
 */
public final class EtcdStub {

    private static final Pattern CLIENT_URL =
            Pattern.compile("-listen-client-urls[= ]http://([^,\\s]+)");
    private static final byte[] HEALTHY =
            "{\"health\":\"true\",\"reason\":\"\"}".getBytes(StandardCharsets.UTF_8);

    private EtcdStub() {}

    public static void main(String[] args) throws IOException {
        var url = CLIENT_URL.matcher(String.join(" ", args));
        if (!url.find()) {
            System.err.println("etcd (Kaptan): --listen-client-urls must be an http URL");
            System.exit(2);
        }
        var server =
                HttpServer.create(
                        new InetSocketAddress(
                                InetAddress.getLoopbackAddress(),
                                URI.create("http://" + url.group(1)).getPort()),
                        0);
        server.createContext(
                "/health",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, HEALTHY.length);
                        exchange.getResponseBody().write(HEALTHY);
                    }
                });
        server.start();
    }
}
