package dev.kaptan.api.engine.endpoints.loopback;

import com.sun.net.httpserver.HttpExchange;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Adapts one HTTP exchange to the engine's request and response types. */
record LoopbackExchange(HttpExchange exchange) {
    private static final int NO_BODY = -1;

    private String method() {
        return exchange.getRequestMethod();
    }

    ApiCall call() {
        var uri = exchange.getRequestURI();
        return new ApiCall(
                method(),
                uri.getPath(),
                ApiCall.parseQuery(uri.getRawQuery()),
                name -> exchange.getRequestHeaders().getOrDefault(name, List.of()),
                () -> ApiCall.readBody(exchange.getRequestBody()));
    }

    void respond(ApiResponse.Document document) throws IOException {
        var headers = exchange.getResponseHeaders();
        headers.set("Content-Type", document.contentType());
        document.headers().forEach(headers::set);
        document.warningHeaders().forEach(value -> headers.add("Warning", value));
        long length = document.content().length();
        boolean bodiless = length == 0 || method().equals("HEAD");
        exchange.sendResponseHeaders(document.code(), bodiless ? NO_BODY : length);
        if (!bodiless) {
            document.content().writeTo(exchange.getResponseBody());
        }
    }

    void respond(ApiException rejection) throws IOException {
        var json = rejection.status().toJson().toString().getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        rejection
                .warnings()
                .forEach(text ->
                        exchange.getResponseHeaders()
                                .add("Warning", ApiResponse.warningHeader(text)));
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
}
