package dev.kaptan.standalone.run.component;

import dev.kaptan.service.inprocess.InProcessEndpoint;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.boot.json.JsonWriter;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Serves {@code /healthz} and {@code /metrics} in the formats of Spring Boot's Actuator. */
final class StatusServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient Supplier<List<String>> waitingFor;
    private final transient Supplier<String> metrics;

    /**
     * @param waitingFor returns the informers that have not synced
     */
    StatusServlet(Supplier<List<String>> waitingFor, Supplier<String> metrics) {
        this.waitingFor = waitingFor;
        this.metrics = metrics;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        var result =
                switch (request.getRequestURI()) {
                    case "/healthz" -> health();
                    case "/metrics" ->
                            new InProcessEndpoint.Response(
                                    HttpServletResponse.SC_OK,
                                    "text/plain;version=0.0.4;charset=utf-8",
                                    metrics.get().getBytes(StandardCharsets.UTF_8));
                    default ->
                            InProcessEndpoint.Response.text(HttpServletResponse.SC_NOT_FOUND, "");
                };
        response.setStatus(result.code());
        response.setContentType(result.contentType());
        response.getOutputStream().write(result.body());
    }

    InProcessEndpoint.Response health() {
        var unsynced = waitingFor.get();
        boolean up = unsynced.isEmpty();
        var body =
                JsonWriter.standard()
                        .writeToString(
                                Map.of(
                                        "status",
                                        up ? "UP" : "DOWN",
                                        "details",
                                        Map.of("waitingFor", unsynced)));
        return new InProcessEndpoint.Response(
                up ? HttpServletResponse.SC_OK : HttpServletResponse.SC_SERVICE_UNAVAILABLE,
                "application/json",
                body.getBytes(StandardCharsets.UTF_8));
    }
}
