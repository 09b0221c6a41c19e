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
 * Serves {@code /livez} and {@code /readyz} with their single checks, as etcd does since 3.5.11.
 * Restart a member that is not live; a member that is not ready waits for other members.
 */
final class HealthEndpoints {

    private final StateStore store;
    private final Map<String, List<HealthCheck>> probes;

    /** Says what is wrong, or null. */
    private record HealthCheck(String name, Supplier<@Nullable String> problem) {}

    HealthEndpoints(StateStore store) {
        this.store = store;
        var readsHere = new HealthCheck("serializable_read", this::failureToReadHere);
        this.probes =
                Map.of(
                        "/livez",
                        List.of(readsHere),
                        "/readyz",
                        List.of(
                                new HealthCheck("data_corruption", this::corruption),
                                readsHere,
                                new HealthCheck("linearizable_read", this::failureToRead),
                                new HealthCheck("non_learner", this::learning)));
    }

    /** All checks of a probe but those excluded, or the one that the path names. */
    EndpointResponse answer(EndpointRequest query) {
        var path = query.path();
        int slash = path.indexOf('/', 1);
        var checks = probes.getOrDefault(slash < 0 ? path : path.substring(0, slash), List.of());
        var wanted =
                slash < 0
                        ? checks
                        : checks.stream()
                                .filter(each -> each.name().equals(path.substring(slash + 1)))
                                .toList();
        if (wanted.isEmpty()) {
            return EndpointResponse.notFound();
        }
        if (!query.method().equals("GET")) {
            return EndpointResponse.methodNotAllowed();
        }
        var excluded = query.all("exclude");
        return report(
                wanted.stream().filter(each -> !excluded.contains(each.name())).toList(),
                query.parameters().containsKey("verbose"));
    }

    private static EndpointResponse report(List<HealthCheck> checks, boolean verbose) {
        var details = new StringBuilder();
        boolean well = true;
        for (var check : checks) {
            var problem = check.problem().get();
            well &= problem == null;
            details.append(
                    problem == null
                            ? "[+]%s ok\n".formatted(check.name())
                            : "[-]%s failed: %s\n".formatted(check.name(), problem));
        }
        if (!well) {
            return EndpointResponse.error(503, details.toString());
        }
        return EndpointResponse.text(verbose ? details + "ok\n" : "ok\n");
    }

    private @Nullable String corruption() {
        return store.readLocally().alarms().has(Alarms.AlarmKind.CORRUPT)
                ? "alarm activated: CORRUPT"
                : null;
    }

    /** One that waits for a quorum lives: starting it again would not bring that. */
    private @Nullable String failureToReadHere() {
        return store.works() ? null : "this member takes nothing more until it is started again";
    }

    @Nullable String failureToRead() {
        try {
            store.read();
            return null;
        } catch (ReplicatedLogException e) {
            return GrpcErrorMapper.toStatus(e).getStatus().getDescription();
        }
    }

    private @Nullable String learning() {
        return store.status().self().learner() ? "this member is a learner" : null;
    }
}
