package dev.kaptan.state.grpc;

import dev.kaptan.state.http.EndpointHandler;
import dev.kaptan.state.http.EndpointRequest;
import dev.kaptan.state.http.EndpointResponse;
import dev.kaptan.state.store.StateStore;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/** The pages of etcd's clients' port: metrics, health, probes and version, in etcd's words. */
final class StatusEndpoints implements EndpointHandler {

    /** Prometheus' text format, which every scraper takes. */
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
    public EndpointResponse answer(EndpointRequest query) {
        return switch (query.path()) {
            case "/metrics" -> new EndpointResponse(200, METRICS, metrics.get());
            case "/health" -> onlyByGet(query, () -> health(query));
            case "/version" -> onlyByGet(query, StatusEndpoints::version);
            default -> probes.answer(query);
        };
    }

    private static EndpointResponse onlyByGet(EndpointRequest query, Supplier<EndpointResponse> page) {
        return query.method().equals("GET") ? page.get() : EndpointResponse.methodNotAllowed();
    }

    private static EndpointResponse version() {
        return new EndpointResponse(
                200,
                JSON,
                "{\"etcdserver\":\"%s\",\"etcdcluster\":\"%s\"}"
                        .formatted(MaintenanceService.VERSION, MaintenanceService.CLUSTER_VERSION));
    }

    private EndpointResponse health(EndpointRequest query) {
        var reason = complaint(query);
        return reason == null
                ? EndpointResponse.text("{\"health\":\"true\",\"reason\":\"\"}")
                : EndpointResponse.error(503, "{\"health\":\"false\",\"reason\":\"" + reason + "\"}");
    }

    /** Asks, as etcd does, for alarms, then a leader, then a read; null if all is well. */
    private @Nullable String complaint(EndpointRequest query) {
        var excluded = query.all("exclude");
        for (var alarm : store.readLocally().alarms().sorted()) {
            var name = AlarmRequestHandler.type(alarm.kind()).name();
            if (!excluded.contains(name)) {
                return "ALARM " + name;
            }
        }
        var serializable = query.all("serializable");
        if (!serializable.isEmpty() && serializable.getFirst().equals("true")) {
            return null;
        }
        if (store.status().leader() == 0) {
            return "RAFT NO LEADER";
        }
        var failure = probes.failureToRead();
        return failure == null ? null : "RANGE ERROR:" + failure;
    }
}
