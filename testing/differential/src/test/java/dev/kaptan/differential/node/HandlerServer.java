package dev.kaptan.differential.node;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.testing.Polling;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Serves the HTTP probes and hooks of all scenarios at {@code /POD/CONTAINER/HANDLER/}. */
final class HandlerServer implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

    private final Map<String, Workspace> workspaces = new ConcurrentHashMap<>();
    private final HttpServer server;

    HandlerServer(InetAddress address) throws IOException {
        server = HttpServer.create(new InetSocketAddress(address, 0), 256);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", this::serve);
        server.start();
    }

    InetSocketAddress register(String pod, Workspace workspace) {
        workspaces.put(pod, workspace);
        return new InetSocketAddress(
                server.getAddress().getAddress().getHostAddress(), server.getAddress().getPort());
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            var path = exchange.getRequestURI().toString().split("/", 5);
            var workspace = workspaces.get(path[1]);
            var container = path[2];
            var handler = path[3];
            if (handler.equals(
                    "postStart")) { // it runs at the same time as the container's process
                Polling.await(START_TIMEOUT)
                        .until(() ->
                                workspace.count(container, "start")
                                        > workspace.count(container, handler));
            }
            var result = workspace.result(container, handler);
            if (workspace.count(container, handler) == 0) {
                workspace.note(
                        container,
                        "request %s /%s %s"
                                .formatted(
                                        handler,
                                        path[4],
                                        new TreeMap<>(exchange.getRequestHeaders())));
            }
            workspace.note(container, handler + " " + result);
            exchange.getResponseHeaders().set("Location", "http://elsewhere.invalid/");
            exchange.sendResponseHeaders(status(result), -1);
        }
    }

    private static int status(String result) {
        return switch (result) {
            case "ok" -> 200;
            case "fail" -> 500;
            default -> Integer.parseInt(result);
        };
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
