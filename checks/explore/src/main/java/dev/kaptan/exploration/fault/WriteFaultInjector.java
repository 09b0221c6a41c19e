package dev.kaptan.exploration.fault;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.cluster.intercept.ClientRequest;
import dev.kaptan.cluster.intercept.OpenWatches;
import dev.kaptan.cluster.intercept.RequestInterceptor;
import dev.kaptan.cluster.intercept.ResponseLostException;
import dev.kaptan.cluster.intercept.WatchRelay;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.gateway.ClusterGateway;
import dev.kaptan.observation.state.GeneratedNames;
import dev.kaptan.observation.state.Variation;
import dev.kaptan.observation.timeline.Timeline;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists the faults that apply to an operator's requests, and injects one of them. Thread-safe. */
public final class WriteFaultInjector implements RequestInterceptor {
    /** The resources whose changes take Pods through short-lived states. */
    private static final Set<String> WORKLOADS =
            Set.of("pods", "deployments", "statefulsets", "daemonsets", "jobs");

    private final TestCluster cluster;
    private final ClusterGateway gateway;
    private final Timeline timeline;
    private final GeneratedNames names;
    private final Effects effects;
    private final @Nullable Fault fault;
    private final Map<List<String>, Integer> occurrences = new ConcurrentHashMap<>();
    private final Set<Fault> points = new CopyOnWriteArraySet<>();
    private final AtomicBoolean injected = new AtomicBoolean();
    private final Set<String> leases = ConcurrentHashMap.newKeySet();
    private long namesPosition;
    private volatile long olderRevision;
    private volatile boolean armed;

    /** The parts of a fault that the run carries out. */
    public interface Effects {
        /** Kills the operator, and returns the response for its request. */
        ApiException restartOperator();

        /** Performs the user's edit or deletion. */
        void interfere() throws InterruptedException;

        /** Keeps the run from ending before the operator's next request. */
        void expectRequest();

        /** Keeps the run from ending, until the operator is at rest and an action has followed. */
        void whenAtRest(Runnable action);
    }

    /**
     * @param fault null to only list the faults
     */
    public WriteFaultInjector(
            TestCluster cluster, Variation variation, Effects effects, @Nullable Fault fault) {
        this.cluster = cluster;
        gateway = cluster.gateway();
        timeline = cluster.timeline();
        names = new GeneratedNames(variation);
        this.effects = effects;
        this.fault = fault;
    }

    /**
     * Starts to count writes. Earlier ones get no fault.
     *
     * @param older the revision for {@link FaultType#OLDER_STATE}
     */
    public void arm(long older) {
        olderRevision = older;
        armed = true;
    }

    /** Returns the faults that apply so far, except for the user's, in order. */
    public List<Fault> points() {
        return List.copyOf(points);
    }

    /** Returns whether the request of the fault has occurred. */
    public boolean hasInjected() {
        return injected.get();
    }

    @Override
    public ApiResponse intercept(ClientRequest request, Next next) throws InterruptedException {
        if (request.isWrite() && request.resource().equals("leases")) {
            leases.add(
                    "/apis/coordination.k8s.io/v1/namespaces/%s/leases/%s"
                            .formatted(request.info().namespace(), request.name()));
        }
        if (!armed) {
            return next.proceed();
        }
        return request.isWrite() ? write(request, next) : read(request, next);
    }

    private ApiResponse read(ClientRequest request, Next next) throws InterruptedException {
        if (!request.info().verb().equals("list")
                || !request.request().query().first("resourceVersion").equals("0")) {
            return next.proceed();
        }
        points.add(Fault.OLDER_STATE);
        if (!Fault.OLDER_STATE.equals(fault) || olderRevision == 0) {
            return next.proceed();
        }
        if (claim(Fault.OLDER_STATE)) {
            var lag =
                    gateway.watches().delay(WriteFaultInjector::isOperator, OpenWatches.INDEFINITE);
            catchUpLater(() -> {
                olderRevision = 0;
                lag.run();
            });
        }
        var query = new HashMap<>(request.request().query().values());
        query.remove("limit");
        query.put("resourceVersion", List.of(Long.toString(olderRevision)));
        query.put("resourceVersionMatch", List.of("Exact"));
        return gateway.call(
                Caller.OPERATOR,
                request.request().with(request.info(), new QueryParameters(query)));
    }

    private ApiResponse write(ClientRequest request, Next next) throws InterruptedException {
        var target = target(request);
        var write = new OperatorWrite(target, occurrences.getOrDefault(target, 0) + 1);
        if (fault != null && !injected.get() && fault.type().at(write).id().equals(fault.id())) {
            return inject(fault, request, next);
        }
        var applicable =
                Stream.of(FaultType.values()).filter(each -> isApplicable(each, request)).toList();
        var response = next.proceed();
        if (request.author().hasWritten()) {
            var counted = new OperatorWrite(target, occurrences.merge(target, 1, Integer::sum));
            boolean created =
                    response instanceof ApiResponse.Document document
                            && document.code() == HttpURLConnection.HTTP_CREATED;
            applicable.stream()
                    .filter(each ->
                            !created
                                    || (each != FaultType.CONFLICT
                                            && each != FaultType.MISSED_EVENTS))
                    .forEach(each -> points.add(each.at(counted)));
        }
        return response;
    }

    private synchronized List<String> target(ClientRequest request) {
        var added = timeline.since(namesPosition);
        namesPosition += added.size();
        names.add(added);
        var namespace =
                request.info().insideNamespace()
                        ? names.stable(request.info().namespace())
                        : "default";
        var name = names.stable(request.name());
        return List.of(
                request.info().verb(),
                request.resource(),
                namespace.equals("default") ? name : namespace + "/" + name);
    }

    private boolean isApplicable(FaultType type, ClientRequest request) {
        return switch (type) {
            case RESTART_BEFORE, RESTART_AFTER, LOST_RESPONSE -> true;
            case EDIT_DURING, DELETE_DURING, OLDER_STATE -> false;
            case CONFLICT -> hasPrecondition(request);
            case STALE_CACHE -> !gateway.watches().matching(watchesOf(request)).isEmpty();
            case MISSED_EVENTS ->
                    WORKLOADS.contains(request.info().resource())
                            && !request.info().subresource().equals("status")
                            && !gateway.watches()
                                    .matching(WriteFaultInjector::isOperator)
                                    .isEmpty();
        };
    }

    /** Only a write that names a resourceVersion can conflict on a real cluster. */
    private static boolean hasPrecondition(ClientRequest request) {
        var body = request.body();
        return !request.info().name().isEmpty()
                && !request.info().verb().equals("create")
                && (!Json.text(body, "metadata", "resourceVersion").isEmpty()
                        || !Json.text(body, "preconditions", "resourceVersion").isEmpty()
                        || (body.isArray()
                                && body.valueStream()
                                        .anyMatch(step ->
                                                Json.text(step, "path")
                                                        .equals("/metadata/resourceVersion"))));
    }

    private static boolean isOperator(ClientRequest request) {
        return request.caller().name().equals(Caller.OPERATOR);
    }

    private static Predicate<ClientRequest> watchesOf(ClientRequest write) {
        return watch ->
                isOperator(watch)
                        && watch.info().resource().equals(write.info().resource())
                        && watch.info().apiGroup().equals(write.info().apiGroup());
    }

    private ApiResponse inject(Fault point, ClientRequest request, Next next)
            throws InterruptedException {
        return switch (point.type()) {
            case RESTART_BEFORE -> claim(point) ? kill() : next.proceed();
            case CONFLICT -> {
                if (claim(point)) {
                    touch(request.info());
                }
                yield next.proceed();
            }
            case EDIT_DURING, DELETE_DURING -> {
                if (claim(point)) {
                    effects.interfere();
                }
                yield next.proceed();
            }
            case RESTART_AFTER, LOST_RESPONSE -> {
                var response = next.proceed();
                if (!request.author().hasWritten() || !claim(point)) {
                    yield response;
                }
                if (point.type() == FaultType.LOST_RESPONSE) {
                    effects.expectRequest();
                    throw new ResponseLostException();
                }
                yield kill();
            }
            case STALE_CACHE -> withoutEvents(point, request, next, watchesOf(request), () -> {});
            case MISSED_EVENTS ->
                    withoutEvents(
                            point,
                            request,
                            next,
                            WriteFaultInjector::isOperator,
                            this::expireWatches);
            case OLDER_STATE -> next.proceed();
        };
    }

    private boolean claim(Fault point) {
        boolean first = injected.compareAndSet(false, true);
        if (first) {
            timeline.note(Caller.OPERATOR, Fault.NOTE + point.description());
        }
        return first;
    }

    /** Saves the next instance from waiting until its predecessor's leadership has expired. */
    public void deleteLeases() {
        for (var path : leases) {
            try {
                gateway.send("DELETE", path, "application/json", "{}");
            } catch (ApiException absent) {
                leases.remove(path);
            }
        }
    }

    private ApiResponse kill() {
        throw effects.restartOperator();
    }

    /**
     * Gives the object a new resourceVersion, so that the conflict and its watch event are real. No
     * field changes, because an operator may copy it to its other objects.
     */
    private void touch(RequestInfo info) {
        var path =
                info.subresource().isEmpty()
                        ? info.path()
                        : info.path().substring(0, info.path().lastIndexOf('/'));
        try {
            cluster.store().rewrite(Json.text(gateway.get(path), "metadata", "uid"));
        } catch (ApiException absent) {
            timeline.note(Caller.OPERATOR, "the conflicting write failed: " + absent.getMessage());
        }
    }

    /** Withholds the events of some watches from a write on, until the operator is at rest. */
    private ApiResponse withoutEvents(
            Fault point,
            ClientRequest request,
            Next next,
            Predicate<ClientRequest> watches,
            Runnable beforeCatchingUp)
            throws InterruptedException {
        var lag = gateway.watches().delay(watches, OpenWatches.INDEFINITE);
        try {
            return next.proceed();
        } finally {
            if (request.author().hasWritten() && claim(point)) {
                catchUpLater(() -> {
                    beforeCatchingUp.run();
                    lag.run();
                });
            } else {
                lag.run();
            }
        }
    }

    private void catchUpLater(Runnable catchUp) {
        effects.whenAtRest(() -> {
            timeline.note(Caller.OPERATOR, "the cache catches up");
            catchUp.run();
        });
    }

    private void expireWatches() {
        effects.expectRequest();
        gateway.watches().matching(WriteFaultInjector::isOperator).forEach(WatchRelay::expire);
    }
}
