package dev.kaptan.cli.envtest;

import dev.kaptan.helpers.net.Urls;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * The {@code etcd} of an envtest folder. It only reports that it is healthy, because the API server
 * keeps its data in memory. envtest waits for it first, so it uses a plain socket: the JDK's HTTP
 * server takes several times as long to start.
 */
public final class EtcdStub {

    private static final Pattern CLIENT_URL =
            Pattern.compile("-listen-client-urls[= ](http://[^,\\s]+)");
    private static final String HEALTHY =
            "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n{\"health\":\"true\",\"reason\":\"\"}";
    private static final String NOT_FOUND = "HTTP/1.1 404 Not Found\r\nConnection: close\r\n\r\n";
    private static final int READ_TIMEOUT_MILLIS = 1000;

    private EtcdStub() {}

    public static void main(String[] args) throws IOException {
        var url = CLIENT_URL.matcher(String.join(" ", args));
        if (!url.find()) {
            System.err.println("etcd (Kaptan): --listen-client-urls must be an http URL");
            System.exit(2);
        }
        int port = Urls.parse(url.group(1)).getPort();
        try (var server = new ServerSocket(port, 0, InetAddress.getLoopbackAddress())) {
            while (true) {
                respond(server.accept());
            }
        }
    }

    private static void respond(Socket client) {
        try (client) {
            client.setSoTimeout(READ_TIMEOUT_MILLIS);
            var request =
                    new BufferedReader(
                            new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
            var line = request.readLine();
            var response = line != null && line.startsWith("GET /health") ? HEALTHY : NOT_FOUND;
            while (line != null && !line.isEmpty()) {
                line = request.readLine();
            }
            client.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            System.err.println("etcd (Kaptan): a request failed: " + e);
        }
    }
}
