package dev.kaptan.api.engine.endpoints.loopback;

import com.sun.net.httpserver.HttpExchange;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Adapts one HTTP exchange to the engine's request and response types. */
record LoopbackExchange(HttpExchange exchange) {
    private static final int LIMIT_BYTES = 3 * 1024 * 1024;
    private static final int NO_BODY = -1;

    String method() {
        return exchange.getRequestMethod();
    }

    String path() {
        return exchange.getRequestURI().getPath();
    }

    String header(String name, String otherwise) {
        var value = exchange.getRequestHeaders().getFirst(name);
        return value == null ? otherwise : value;
    }

    boolean isWebSocketUpgrade() {
        return header("Upgrade", "").equalsIgnoreCase("websocket");
    }

    QueryParameters query() {
        return query(exchange.getRequestURI().getRawQuery());
    }

    private static QueryParameters query(@Nullable String raw) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (var pair : raw == null ? new String[0] : raw.split("&")) {
            int equals = pair.indexOf('=');
            var name = equals < 0 ? pair : pair.substring(0, equals);
            var value = equals < 0 ? "" : pair.substring(equals + 1);
            if (!name.isEmpty()) {
                values.computeIfAbsent(decoded(name), any -> new ArrayList<>(1))
                        .add(decoded(value));
            }
        }
        return new QueryParameters(values);
    }

    private static String decoded(String raw) {
        return URLDecoder.decode(raw, StandardCharsets.UTF_8);
    }

    /** Returns the body, limited to upstream's 3 MiB. */
    ApiRequest.Body body() {
        return () -> {
            try {
                var bytes = exchange.getRequestBody().readNBytes(LIMIT_BYTES + 1);
                if (bytes.length > LIMIT_BYTES) {
                    throw ApiException.requestEntityTooLarge(LIMIT_BYTES);
                }
                return bytes;
            } catch (IOException broken) {
                throw ApiException.badRequest(
                        "cannot read the request's body: " + broken.getMessage());
            }
        };
    }

    void respond(ApiResponse.Document document) throws IOException {
        var headers = exchange.getResponseHeaders();
        headers.set("Content-Type", document.contentType());
        document.headers().forEach(headers::set);
        document.warnings()
                .forEach(text -> headers.add("Warning", "299 - \"" + quoted(text) + '"'));
        long length = document.content().length();
        boolean bodiless = length == 0 || method().equals("HEAD");
        exchange.sendResponseHeaders(document.code(), bodiless ? NO_BODY : length);
        if (!bodiless) {
            document.content().writeTo(exchange.getResponseBody());
        }
    }

    private static String quoted(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"").replaceAll("\\p{Cntrl}", " ");
    }

    void respond(ApiException rejection) throws IOException {
        var json = rejection.status().toJson().toString().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(
                rejection.code(), method().equals("HEAD") ? NO_BODY : json.length);
        if (!method().equals("HEAD")) {
            exchange.getResponseBody().write(json);
        }
    }

    void respond(ApiResponse.Watch watch) throws IOException, InterruptedException {
        exchange.getResponseHeaders().set("Content-Type", watch.contentType());
        exchange.sendResponseHeaders(200, 0);
        var out = exchange.getResponseBody();
        out.flush();
        watch.frames().copyTo(new WatchEventWriter(out, watch.text()));
    }

    /** Writes watch events as lines, or as length-prefixed binary frames. */
    private record WatchEventWriter(OutputStream out, boolean text)
            implements ApiResponse.Frames.Sink {
        @Override
        public void frame(byte[] event) throws IOException {
            if (text) {
                out.write(event);
                out.write('\n');
            } else {
                out.write(ByteBuffer.allocate(Integer.BYTES).putInt(event.length).array());
                out.write(event);
            }
        }

        @Override
        public void flush() throws IOException {
            out.flush();
        }
    }
}
