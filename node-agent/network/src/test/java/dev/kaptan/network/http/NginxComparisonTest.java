package dev.kaptan.network.http;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends generated requests through the proxy and through nginx to one Pod, which responds with
 * generated responses. Pod and client must see the same both ways, and what was sent.
 */
@Tag("integration")
class NginxComparisonTest {

    /** The settings that ingress-nginx also has, as far as they concern what is passed on. */
    private static final String CONFIGURATION =
            """
            underscores_in_headers on;
            server {
              listen 127.0.0.1:%d;
              location / {
                proxy_pass http://127.0.0.1:%d;
                proxy_http_version 1.1; proxy_buffering off; proxy_redirect off;
                proxy_set_header Host $http_host;
                proxy_set_header X-Real-IP $remote_addr;
                proxy_set_header X-Forwarded-For $remote_addr;
                proxy_set_header X-Forwarded-Host $http_host;
                proxy_set_header X-Forwarded-Proto $scheme;
              }
            }
            """;

    private static final List<String> METHODS =
            words("GET GET GET HEAD POST PUT PATCH DELETE OPTIONS PROPFIND M-SEARCH");
    private static final List<String> TARGET_PARTS =
            words(
                    "/ / / // a B c.d ~ ; : @ ? ? & = , + ! $ ' ( * [ ] { } | ^ ` \" < \\ %2F %2f"
                            + " %20 %41 %25 %C3%BC % %z %00 \u00c3\u00bc \u00ff");
    private static final List<String> REQUEST_HEADERS =
            words(
                    "Accept accept-encoding User-Agent Cookie Content-Type Cache-Control Origin"
                            + " X-Own x-own X_Under Via X-Forwarded-For X-Real-IP Keep-Alive");
    private static final List<String> RESPONSE_HEADERS =
            words(
                    "Set-Cookie Set-Cookie Cache-Control Vary Link X-Own x-own WWW-Authenticate"
                            + " Keep-Alive");
    private static final List<String> VALUE_PARTS =
            List.of(
                    "a",
                    "gzip",
                    "B",
                    " ",
                    "\t",
                    ",",
                    ";",
                    "=",
                    "\"",
                    ":",
                    "%",
                    "/",
                    "\u00e9",
                    "\u00c3\u00bc",
                    "x".repeat(100));
    private static final List<Integer> STATUSES =
            List.of(200, 200, 201, 204, 302, 304, 401, 404, 418, 500, 503);

    /** The headers that belong to one hop, or that only one of the proxies adds. */
    private static final Pattern OWN_HEADER =
            Pattern.compile(
                    "(?i)(connection|keep-alive|transfer-encoding|content-length|date|server|x-forwarded-port):");

    /** What one proxy made of a request. The request is null if it did not reach the Pod. */
    private record Outcome(RawConnection.Message request, RawConnection.Message response) {}

    @AutoClose private final ProxyFixture proxy = new ProxyFixture();
    private final SplittableRandom random = new SplittableRandom(Long.getLong("kaptan.seed", 32));
    private volatile RawConnection.Message received;
    private volatile String response;
    private int nginxPort;

    private static List<String> words(String text) {
        return List.of(text.split(" "));
    }

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        var pod =
                proxy.pod(connection -> {
                    while (true) {
                        received = connection.message();
                        connection.send(response);
                    }
                });
        var nginx =
                NginxProcess.start(directory, port -> CONFIGURATION.formatted(port, pod.port()));
        proxy.closeLater(nginx);
        nginxPort = nginx.port();
    }

    @Test
    void generatedRequestsAndResponsesPassAsThroughNginx() throws IOException {
        int forwarded = 0;
        for (int i = 0; i < 1_000; i++) {
            var method = one(METHODS);
            var line = "%s /%s HTTP/1.1".formatted(method, join(TARGET_PARTS, 8));
            var body = random.nextBoolean() ? "" : bytes();
            var request =
                    line
                            + "\r\nHost: Shop.example:81\r\n"
                            + headers(REQUEST_HEADERS)
                            + framed(body);
            response = response(method);
            var own = outcome(proxy.port, method, request);
            assertThat(own).as("%d: %s", i, line).isEqualTo(outcome(nginxPort, method, request));
            if (own.request() != null) {
                forwarded++;
                assertThat(own.request().firstLine()).isEqualTo(line);
                assertThat(own.request().body()).isEqualTo(body);
            }
        }
        assertThat(forwarded).isBetween(600, 950);
    }

    private String response(String method) {
        int status = one(STATUSES);
        var head = "HTTP/1.1 %d Some reason\r\n%s".formatted(status, headers(RESPONSE_HEADERS));
        return head
                + (method.equals("HEAD") || status == 204 || status == 304
                        ? "\r\n"
                        : framed(bytes()));
    }

    private Outcome outcome(int port, String method, String request) throws IOException {
        received = null;
        try (var client = RawConnection.to(port)) {
            var head = client.send(request).head();
            if (received == null) {
                return new Outcome(
                        null,
                        new RawConnection.Message("" + head.status(), List.of(), "", List.of()));
            }
            return new Outcome(
                    comparable(received),
                    comparable(method.equals("HEAD") ? head : client.withBody(head)));
        }
    }

    /** Only the order among the headers of one name has a meaning. */
    private static RawConnection.Message comparable(RawConnection.Message message) {
        var headers =
                message.headers().stream()
                        .filter(each -> !OWN_HEADER.matcher(each).lookingAt())
                        .map(each -> each.replaceFirst(":[ \t]*", ":").stripTrailing())
                        .sorted(
                                Comparator.comparing(
                                        each -> each.split(":")[0].toLowerCase(Locale.ROOT)))
                        .toList();
        return new RawConnection.Message(
                message.firstLine(), headers, message.body(), message.trailers());
    }

    private String headers(List<String> names) {
        return Stream.generate(() -> one(names) + ": " + join(VALUE_PARTS, 6) + "\r\n")
                .limit(random.nextInt(7))
                .collect(Collectors.joining());
    }

    /** Returns the last header and the body, with a length or in chunks. */
    private String framed(String body) {
        if (random.nextBoolean()) {
            return "Content-Length: " + body.length() + "\r\n\r\n" + body;
        }
        var text = new StringBuilder("Transfer-Encoding: chunked\r\n\r\n");
        for (int at = 0, size; at < body.length(); at += size) {
            size = 1 + random.nextInt(body.length() - at);
            text.append("%x\r\n%s\r\n".formatted(size, body.substring(at, at + size)));
        }
        return text + "0\r\n\r\n";
    }

    private String bytes() {
        var bytes = new byte[random.nextInt(random.nextInt(20) == 0 ? 200_000 : 100)];
        random.nextBytes(bytes);
        return new String(bytes, ISO_8859_1);
    }

    private String join(List<String> parts, int limit) {
        return Stream.generate(() -> one(parts))
                .limit(random.nextInt(limit))
                .collect(Collectors.joining());
    }

    private <T> T one(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
