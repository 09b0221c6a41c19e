package dev.kaptan.scheduler.api;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An HTTP server that returns scripted responses and records requests. It acts as an extender, or
 * serves upstream test objects that are too incomplete for a real API server.
 */
public final class ScriptedServer implements AutoCloseable {

    private final HttpServer server;
    private final Map<String, ScriptedResponse> responses = new ConcurrentHashMap<>();
    final List<String> requests = new CopyOnWriteArrayList<>();

    public ScriptedServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String line = exchange.getRequestMethod() + " " + exchange.getRequestURI();
        String type = exchange.getRequestHeaders().getFirst("Content-Type");
        var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        requests.add(line + " " + type + " " + body);
        ScriptedResponse scriptedResponse =
                responses.getOrDefault(line, new ScriptedResponse(404, "{}"));
        byte[] bytes = scriptedResponse.body().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(scriptedResponse.code(), bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    public void respond(String line, int code, String body) {
        responses.put(line, new ScriptedResponse(code, body));
    }

    public KubernetesClient client() {
        String address = "http://127.0.0.1:" + server.getAddress().getPort();
        return KubernetesClientFactory.open(
                new Credentials.Explicit(address, null, null, null, null), "test");
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private record ScriptedResponse(int code, String body) {}
}
