package dev.kaptan.standalone.run.status;

import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.ControlServer;
import dev.kaptan.standalone.supervisor.ControlSocket;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Lets a cluster's process create the {@link StatusReport}, because a new JVM needs seconds to load
 * the clients. That process probes the same ports with the same credentials as the command would.
 */
public final class StatusQuery {

    private static final String ACTION = "status";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A report in the requested format. */
    public record Result(boolean healthy, String text) {}

    private StatusQuery() {}

    /** Returns the handlers for the cluster's control socket. */
    public static Map<String, ControlServer.Handler> handlers(ClusterHandle cluster) {
        return Map.of(
                ACTION,
                (request, _) -> {
                    var result = probe(cluster, OutputFormat.valueOf(request.getLast()));
                    return List.of(String.valueOf(result.healthy()), result.text());
                });
    }

    /** Returns the cluster's own report, or probes from this process if it sends none in time. */
    public static Result run(ClusterHandle cluster, OutputFormat format)
            throws IOException, InterruptedException {
        var response =
                new ControlSocket(cluster.layout().clusterSocket())
                        .tryCall(TIMEOUT, _ -> {}, ACTION, format.name());
        return response.isEmpty()
                ? probe(cluster, format)
                : new Result(
                        Boolean.parseBoolean(response.get().getFirst()), response.get().getLast());
    }

    private static Result probe(ClusterHandle cluster, OutputFormat format) throws IOException {
        var state = cluster.state();
        var report = StatusReport.of(cluster.directory(), state.restarts(), state.process());
        return new Result(report.healthy(), format.render(report, report.table()));
    }
}
