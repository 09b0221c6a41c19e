package dev.kaptan.state.grpc;

import dev.kaptan.state.http.EndpointRequest;
import dev.kaptan.state.http.EndpointResponse;
import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.state.mvcc.Alarms;
import dev.kaptan.state.store.StateStore;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Serves {@code /livez}, {@code /readyz} and their individual checks, as etcd does since 3.5.11. A
 * member that is not live needs a restart; one that is not ready is waiting for other members.
 */
final class HealthEndpoints {

    private final StateStore store;
    private final Map<String, List<HealthCheck>> probes;

    /** A named health check. {@code problem} returns the failure reason, or null on success. */
    private record HealthCheck(String name, Supplier<@Nullable String> problem) {}

    HealthEndpoints(StateStore store) {
        this.store = store;
        var readsHere = new HealthCheck("serializable_read", this::checkSerializableRead);
        this.probes =
                Map.of(
                        "/livez",
                        List.of(readsHere),
                        "/readyz",
                        List.of(
                                new HealthCheck("data_corruption", this::checkCorruption),
                                readsHere,
                                new HealthCheck("linearizable_read", this::checkLinearizableRead),
                                new HealthCheck("non_learner", this::checkNonLearner)));
    }

    /**
     * Runs the single check that the path names, such as {@code /readyz/NAME}, or else all checks
     * of the endpoint that the request does not exclude.
     */
    EndpointResponse handle(EndpointRequest endpointRequest) {
        var path = endpointRequest.path();
        int slash = path.indexOf('/', 1);
        var checks = probes.getOrDefault(slash < 0 ? path : path.substring(0, slash), List.of());
        var desired =
                slash < 0
                        ? checks
                        : checks.stream()
                                .filter(each -> each.name().equals(path.substring(slash + 1)))
                                .toList();
        if (desired.isEmpty()) {
            return EndpointResponse.notFound();
        }
        if (!endpointRequest.method().equals("GET")) {
            return EndpointResponse.methodNotAllowed();
        }
        var excluded = endpointRequest.parameterValues("exclude");
        return report(
                desired.stream().filter(each -> !excluded.contains(each.name())).toList(),
                endpointRequest.parameters().containsKey("verbose"));
    }

    private static EndpointResponse report(List<HealthCheck> checks, boolean verbose) {
        var details = new StringBuilder();
        boolean healthy = true;
        for (var check : checks) {
            var problem = check.problem().get();
            healthy &= problem == null;
            details.append(
                    problem == null
                            ? "[+]%s ok\n".formatted(check.name())
                            : "[-]%s failed: %s\n".formatted(check.name(), problem));
        }
        if (!healthy) {
            return EndpointResponse.error(503, details.toString());
        }
        return EndpointResponse.text(verbose ? details + "ok\n" : "ok\n");
    }

    private @Nullable String checkCorruption() {
        return store.readLocally().alarms().has(Alarms.AlarmKind.CORRUPT)
                ? "alarm activated: CORRUPT"
                : null;
    }

    /** Fails only if this member needs a restart. Waiting for a quorum is not a failure. */
    private @Nullable String checkSerializableRead() {
        return store.isOperational()
                ? null
                : "this member cannot accept requests until it is restarted";
    }

    @Nullable String checkLinearizableRead() {
        try {
            store.read();
            return null;
        } catch (ReplicatedLogException e) {
            return GrpcErrorMapper.toStatus(e).getStatus().getDescription();
        }
    }

    private @Nullable String checkNonLearner() {
        return store.status().self().learner() ? "this member is a learner" : null;
    }
}
