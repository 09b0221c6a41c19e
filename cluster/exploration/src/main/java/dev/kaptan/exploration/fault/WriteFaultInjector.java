package dev.kaptan.exploration.fault;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.cluster.intercept.ClientRequest;
import dev.kaptan.cluster.intercept.OpenWatches;
import dev.kaptan.cluster.intercept.RequestInterceptor;
import dev.kaptan.cluster.intercept.ResponseLostException;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.gateway.ClusterGateway;
import dev.kaptan.observation.state.GeneratedNames;
import dev.kaptan.observation.timeline.RecordingStore;
import dev.kaptan.observation.timeline.Timeline;
import dev.kaptan.plugin.authorization.RequestInfo;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Lists an operator's writes, and injects one fault at one of them. Thread-safe. */
public final class WriteFaultInjector implements RequestInterceptor {

    /** The longest time for which a cache is stale, in quiet periods. */
    private static final int MAX_STALE_PERIODS = 20;

    private final ClusterGateway gateway;
    private final RecordingStore store;
    private final Timeline timeline;
    private final GeneratedNames names;
    private final Effects effects;
    private final @Nullable Fault fault;
    private final Duration quietPeriod;
    private final Map<List<String>, Integer> occurrences = new ConcurrentHashMap<>();
    private final List<Fault> points = new CopyOnWriteArrayList<>();
    private final AtomicBoolean injected = new AtomicBoolean();
    private final AtomicInteger inFlight = new AtomicInteger();
    private volatile boolean stale;
    private final Set<String> leases = ConcurrentHashMap.newKeySet();
    private volatile long lastRequestNanos = System.nanoTime();

    /** Whether a response was lost and the operator has not reacted yet. */
    private volatile boolean retryExpected;

    private volatile boolean armed;

    /** The parts of a fault that the run carries out. */
    public interface Effects {

        /** Kills the operator, and returns the response for its request. */
        ApiException restartOperator();

        /** Performs the user's edit or deletion. */
        void interfere() throws InterruptedException;
    }

    /**
     * @param fault null to only list the writes
     */
    public WriteFaultInjector(
            TestCluster cluster,
            GeneratedNames names,
            Effects effects,
            @Nullable Fault fault,
            Duration quietPeriod) {
        gateway = cluster.gateway();
        store = cluster.store();
        timeline = cluster.timeline();
        this.names = names;
        this.effects = effects;
        this.fault = fault;
        this.quietPeriod = quietPeriod;
    }

    /** Starts to count writes. Earlier ones get no fault. */
    public void arm() {
        armed = true;
    }

    /** Returns the faults that apply to the writes so far, except for the user's, in order. */
    public List<Fault> points() {
        return List.copyOf(points);
    }

    /** Returns whether the write of the fault has occurred. */
    public boolean hasInjected() {
        return injected.get();
    }

    public boolean isRequestInFlight() {
        return inFlight.get() > 0;
    }

    public boolean isCacheStale() {
        return stale;
    }

    /**
     * Returns whether the operator has made a request within the period, or is about to retry one.
     */
    public boolean isOperatorActive(Duration period) {
        return retryExpected
                || isRequestInFlight()
                || System.nanoTime() - lastRequestNanos < period.toNanos();
    }

    @Override
    public ApiResponse intercept(ClientRequest request, Next next) throws InterruptedException {
        retryExpected = false;
        inFlight.incrementAndGet();
        try {
            return serve(request, next);
        } finally {
            lastRequestNanos = System.nanoTime();
            inFlight.decrementAndGet();
        }
    }

    private ApiResponse serve(ClientRequest request, Next next) throws InterruptedException {
        if (!request.isWrite()) {
            return next.proceed();
        }
        if (request.resource().equals("leases")) {
            leases.add(
                    "/apis/coordination.k8s.io/v1/namespaces/%s/leases/%s"
                            .formatted(request.info().namespace(), request.name()));
        }
        if (!armed) {
            return next.proceed();
        }
        var target = target(request);
        var write = new OperatorWrite(target, occurrences.getOrDefault(target, 0) + 1);
        if (fault != null && !injected.get() && fault.type().at(write).id().equals(fault.id())) {
            return inject(fault.type(), write, request, next);
        }
        var applicable =
                Stream.of(WriteFault.values()).filter(each -> isApplicable(each, request)).toList();
        var response = next.proceed();
        if (request.author().hasWritten()) {
            var counted = new OperatorWrite(target, occurrences.merge(target, 1, Integer::sum));
            boolean created =
                    response instanceof ApiResponse.Document document
                            && document.code() == HttpURLConnection.HTTP_CREATED;
            applicable.stream()
                    .filter(each -> each != WriteFault.CONFLICT || !created)
                    .forEach(each -> points.add(each.at(counted)));
        }
        return response;
    }

    private List<String> target(ClientRequest request) {
        var namespace = request.info().insideNamespace() ? request.info().namespace() : "default";
        var name = names.stable(request.name());
        return List.of(
                request.info().verb(),
                request.resource(),
                namespace.equals("default") ? name : namespace + "/" + name);
    }

    private boolean isApplicable(WriteFault fault, ClientRequest request) {
        return switch (fault) {
            case RESTART_BEFORE, RESTART_AFTER, LOST_RESPONSE -> true;
            case EDIT_DURING, DELETE_DURING -> false;
            case CONFLICT -> hasPrecondition(request);
            case STALE_CACHE -> !gateway.watches().matching(watchesOf(request)).isEmpty();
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

    private static Predicate<ClientRequest> watchesOf(ClientRequest write) {
        return watch ->
                watch.caller().name().equals(Caller.OPERATOR)
                        && watch.info().resource().equals(write.info().resource())
                        && watch.info().apiGroup().equals(write.info().apiGroup());
    }

    private ApiResponse inject(
            WriteFault fault, OperatorWrite write, ClientRequest request, Next next)
            throws InterruptedException {
        BooleanSupplier claim = () -> claim(fault.at(write));
        return switch (fault) {
            case RESTART_BEFORE -> claim.getAsBoolean() ? kill() : next.proceed();
            case CONFLICT -> {
                if (claim.getAsBoolean()) {
                    touch(request.info());
                }
                yield next.proceed();
            }
            case EDIT_DURING, DELETE_DURING -> {
                if (claim.getAsBoolean()) {
                    effects.interfere();
                }
                yield next.proceed();
            }
            case RESTART_AFTER, LOST_RESPONSE -> {
                var response = next.proceed();
                if (!request.author().hasWritten() || !claim.getAsBoolean()) {
                    yield response;
                }
                if (fault == WriteFault.LOST_RESPONSE) {
                    retryExpected = true;
                    throw new ResponseLostException();
                }
                yield kill();
            }
            case STALE_CACHE -> withStaleCache(request, next, claim);
        };
    }

    private boolean claim(Fault point) {
        boolean first = injected.compareAndSet(false, true);
        if (first) {
            timeline.note(Caller.OPERATOR, "FAULT: " + point.description());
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
            store.rewrite(Json.text(gateway.get(path), "metadata", "uid"));
        } catch (ApiException absent) {
            timeline.note(Caller.OPERATOR, "the conflicting write failed: " + absent.getMessage());
        }
    }

    /** Withholds the events of the written resource, while the operator reacts to all others. */
    private ApiResponse withStaleCache(ClientRequest request, Next next, BooleanSupplier claim)
            throws InterruptedException {
        var lag = gateway.watches().delay(watchesOf(request), OpenWatches.INDEFINITE);
        try {
            return next.proceed();
        } finally {
            if (request.author().hasWritten() && claim.getAsBoolean()) {
                stale = true;
                BlockingIoThreads.builder().name("kaptan-stale-cache").start(() -> catchUp(lag));
            } else {
                lag.run();
            }
        }
    }

    /** Delivers the withheld events once the operator has made no request for the quiet period. */
    private void catchUp(Runnable lag) {
        long end = System.nanoTime() + MAX_STALE_PERIODS * quietPeriod.toNanos();
        lastRequestNanos = System.nanoTime();
        try {
            for (long wait = quietPeriod.toNanos();
                    wait > 0 && System.nanoTime() - end < 0;
                    wait = lastRequestNanos + quietPeriod.toNanos() - System.nanoTime()) {
                TimeUnit.NANOSECONDS.sleep(wait);
            }
            timeline.note(Caller.OPERATOR, "the cache catches up");
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } finally {
            lag.run();
            stale = false;
        }
    }
}
