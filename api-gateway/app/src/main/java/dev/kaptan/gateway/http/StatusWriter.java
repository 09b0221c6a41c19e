package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.ApiException;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import java.io.IOException;
import java.util.List;

/** Writes a failure as a Status response. All error responses go through this class. */
public final class StatusWriter {

    private StatusWriter() {}

    public static void write(
            ApiException failure, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        AuditBodyRecorder.of(request).recordFailure(failure.status());
        var accept = request.getHeader("Accept");
        var format = OutputFormat.ofStatus(accept == null ? "" : accept);
        var tree = failure.status().toJson();
        var document = ResponseEncoder.tree(failure.code(), tree, format, List.of());
        response.setStatus(document.code());
        response.setContentType(document.contentType());
        failure.warnings()
                .forEach(text -> response.addHeader("Warning", ApiResponse.warningHeader(text)));
        var details = failure.status().details();
        if (details != null && details.retryAfterSeconds() > 0) {
            response.setHeader("Retry-After", String.valueOf(details.retryAfterSeconds()));
        }
        if (failure.code() == HttpServletResponse.SC_UNAUTHORIZED) {
            response.setHeader("WWW-Authenticate", "Bearer");
        }
        response.setContentLengthLong(document.content().length());
        if (!request.getMethod().equals("HEAD")) {
            document.content().writeTo(response.getOutputStream());
        }
    }
}
