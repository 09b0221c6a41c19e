package dev.kaptan.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** The authorization code grant with PKCE, on a loopback redirect (RFC 8252). */
final class BrowserFlow {

    static final String HOST = "127.0.0.1";
    private static final String PATH = "/callback";
    private static final int TIMEOUT_MINUTES = 5;

    private final String state = OidcClient.randomText();
    private final BlockingQueue<ObjectNode> responses = new ArrayBlockingQueue<>(1);

    private BrowserFlow() {}

    /**
     * @param host the name of 127.0.0.1 in the redirect URI
     * @param port 0 picks a free port
     */
    static Tokens run(OidcClient client, List<String> scopes, String host, int port)
            throws IOException, InterruptedException {
        var endpoint = client.endpoint("authorization_endpoint");
        var flow = new BrowserFlow();
        var server = listen(port);
        server.createContext(PATH, flow::receive);
        server.setExecutor(Thread::startVirtualThread); // a slow client must not block the browser
        server.start();
        try {
            return flow.authorize(
                    client,
                    scopes,
                    endpoint,
                    "http://" + host + ":" + server.getAddress().getPort() + PATH);
        } finally {
            server.stop(0);
        }
    }

    private static HttpServer listen(int port) throws IOException {
        try {
            return HttpServer.create(new InetSocketAddress(HOST, port), 0);
        } catch (BindException e) {
            throw new IOException("cannot listen on port " + port + ": " + e.getMessage(), e);
        }
    }

    private Tokens authorize(
            OidcClient client, List<String> scopes, String endpoint, String redirect)
            throws IOException, InterruptedException {
        var verifier = OidcClient.randomText();
        var request = client.authorizationRequest(scopes, verifier);
        request.put("access_type", "offline"); // Google's form of the scope offline_access

        request.putAll(Map.of("response_type", "code", "redirect_uri", redirect, "state", state));
        open(endpoint + (endpoint.contains("?") ? "&" : "?") + OidcClient.encode(request));
        var response = responses.poll(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        if (response == null) {
            throw new IOException(
                    "no sign-in within "
                            + TIMEOUT_MINUTES
                            + " minutes: without a browser on this host, use --device");
        }
        return client.tokens(
                client.post(
                        "token_endpoint",
                        Map.of(
                                "grant_type",
                                "authorization_code",
                                "code",
                                Json.text(client.requireSuccess(response), "code"),
                                "redirect_uri",
                                redirect,
                                "code_verifier",
                                verifier)));
    }

    /** The browser must not inherit standard output, because kubectl reads that to its end. */
    private static void open(String url) {
        System.err.println("To sign in, open " + url);
        var opener = System.getProperty("os.name").startsWith("Mac") ? "open" : "xdg-open";
        try {
            new ProcessBuilder(System.getenv().getOrDefault("BROWSER", opener), url)
                    .redirectOutput(Redirect.DISCARD)
                    .redirectError(Redirect.DISCARD)
                    .start();
        } catch (IOException noBrowser) {
            System.err.println("Without a browser on this host, use --device.");
        }
    }

    /** Any page can call this port, so a request with another state does not end the login. */
    private void receive(HttpExchange exchange) throws IOException {
        var response = Json.object();
        for (var parameter :
                Objects.toString(exchange.getRequestURI().getRawQuery(), "").split("&", -1)) {
            var parts = parameter.split("=", 2);
            response.put(parts[0], parts.length == 2 ? URLDecoder.decode(parts[1], UTF_8) : "");
        }
        if (MessageDigest.isEqual(
                state.getBytes(UTF_8), Json.text(response, "state").getBytes(UTF_8))) {
            respond(exchange, 200, "You can close this tab, and return to the terminal.");
            responses.offer(response);
        } else {
            respond(exchange, 400, "This sign-in was not started by the waiting kaptan login.");
        }
    }

    private static void respond(HttpExchange exchange, int status, String message)
            throws IOException {
        try (exchange) {
            var body = message.getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
