package dev.kaptan.state.grpc;

import dev.kaptan.state.http.EndpointHandler;
import dev.kaptan.state.http.EndpointRequest;
import dev.kaptan.state.http.EndpointResponse;
import dev.kaptan.state.store.StateStore;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/** The HTTP endpoints on the client port: metrics, health, probes and version, in etcd's format. */
final class StatusEndpoints implements EndpointHandler {

    /** The Prometheus text format, which every scraper accepts. */
    private static final String METRICS = "text/plain; version=0.0.4; charset=utf-8";

    private static final String JSON = "application/json";

    private final StateStore store;
    private final Supplier<String> metrics;
    private final HealthEndpoints probes;

    StatusEndpoints(StateStore store, Supplier<String> metrics) {
        this.store = store;
        this.metrics = metrics;
        this.probes = new HealthEndpoints(store);
    }

    @Override
    public EndpointResponse handle(EndpointRequest endpointRequest) {
        return switch (endpointRequest.path()) {
            case "/metrics" -> new EndpointResponse(200, METRICS, metrics.get());
            case "/health" -> requireGet(endpointRequest, () -> health(endpointRequest));
            case "/version" -> requireGet(endpointRequest, StatusEndpoints::version);
            default -> probes.handle(endpointRequest);
        };
    }

    private static EndpointResponse requireGet(
            EndpointRequest endpointRequest, Supplier<EndpointResponse> page) {
        return endpointRequest.method().equals("GET")
                ? page.get()
                : EndpointResponse.methodNotAllowed();
    }

    private static EndpointResponse version() {
        return new EndpointResponse(
                200,
                JSON,
                "{\"etcdserver\":\"%s\",\"etcdcluster\":\"%s\"}"
                        .formatted(MaintenanceService.VERSION, MaintenanceService.CLUSTER_VERSION));
    }

    private EndpointResponse health(EndpointRequest endpointRequest) {
        var reason = unhealthyReason(endpointRequest);
        return reason == null
                ? EndpointResponse.text("{\"health\":\"true\",\"reason\":\"\"}")
                : EndpointResponse.error(
                        503, "{\"health\":\"false\",\"reason\":\"" + reason + "\"}");
    }

    /**
     * Returns why this member is unhealthy, or null if it is healthy. As etcd does, checks the
     * alarms, then the leader, then a read.
     */
    private @Nullable String unhealthyReason(EndpointRequest endpointRequest) {
        var excluded = endpointRequest.parameterValues("exclude");
        for (var alarm : store.readLocally().alarms().sorted()) {
            var name = AlarmRequestHandler.type(alarm.kind()).name();
            if (!excluded.contains(name)) {
                return "ALARM " + name;
            }
        }
        var serializable = endpointRequest.parameterValues("serializable");
        if (!serializable.isEmpty() && serializable.getFirst().equals("true")) {
            return null;
        }
        if (store.status().leader() == 0) {
            return "RAFT NO LEADER";
        }
        var failure = probes.checkLinearizableRead();
        return failure == null ? null : "RANGE ERROR:" + failure;
    }
}
