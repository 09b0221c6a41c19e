package dev.kaptan.api.engine.server.exchange;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;

/** Writes a failure as a Status response. All error responses go through this class. */
public final class StatusWriter {

    private static final ApiResponse.Document PAGE_NOT_FOUND =
            new ApiResponse.Document(
                    HttpURLConnection.HTTP_NOT_FOUND,
                    "text/plain; charset=utf-8",
                    ApiResponse.Content.of("404 page not found\n".getBytes(UTF_8)),
                    List.of(),
                    Map.of("X-Content-Type-Options", "nosniff"));

    private StatusWriter() {}

    public static void write(ApiException failure, Exchange exchange) throws IOException {
        if (failure.isPlainText()) {
            DocumentResponseWriter.write(PAGE_NOT_FOUND, exchange);
            return;
        }
        var accept = exchange.header("Accept");
        var format = OutputFormat.ofStatus(accept == null ? "" : accept);
        var tree = failure.status().toJson();
        var details = failure.status().details();
        if (details != null && details.retryAfterSeconds() > 0) {
            exchange.setHeader("Retry-After", String.valueOf(details.retryAfterSeconds()));
        }
        if (failure.code() == HttpURLConnection.HTTP_UNAUTHORIZED) {
            exchange.setHeader("WWW-Authenticate", "Bearer");
        }
        DocumentResponseWriter.write(
                ResponseEncoder.tree(failure.code(), tree, format, failure.warnings()), exchange);
    }
}
