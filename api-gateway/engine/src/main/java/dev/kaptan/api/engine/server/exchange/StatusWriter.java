package dev.kaptan.api.engine.server.exchange;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.model.status.ApiException;

import java.io.IOException;
import java.net.HttpURLConnection;

/** Writes a failure as a Status response. All error responses go through this class. */
public final class StatusWriter {

    private StatusWriter() {}

    public static void write(ApiException failure, Exchange exchange) throws IOException {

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
