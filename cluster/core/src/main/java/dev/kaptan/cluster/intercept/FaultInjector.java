package dev.kaptan.cluster.intercept;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.server.RequestDecorator;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.fault.InjectedFault;
import dev.kaptan.fault.internal.FaultSpec;
import dev.kaptan.fault.internal.FaultSpec.Effect;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Applies the oldest matching fault to each request of a test's clients, and the oldest fault for
 * watches to each watch that opens. Thread-safe.
 */
public final class FaultInjector implements RequestInterceptor {

    private final OpenWatches watches;
    private final BiConsumer<String, String> notes;
    private final List<ActiveFault> faults = new CopyOnWriteArrayList<>();

    /**
     * @param notes receives the client's name and a message for each hit
     */
    public FaultInjector(OpenWatches watches, BiConsumer<String, String> notes) {
        this.watches = watches;
        this.notes = notes;
    }

    private final class ActiveFault implements InjectedFault {

        private final FaultSpec spec;
        private final AtomicInteger hits = new AtomicInteger();
        private Runnable lag = () -> {};

        /** The watches that were open when the fault was injected. It has hit them already. */
        private List<WatchRelay> found = List.of();

        ActiveFault(FaultSpec spec) {
            this.spec = spec;
        }

        boolean isForWatches() {
            return switch (spec.effect()) {
                case ERROR, DELAY, LOST_RESPONSE -> false;
                case WATCH_LAG, WATCH_DROP, WATCH_EXPIRY -> true;
            };
        }

        boolean matches(ClientRequest request) {
            boolean applicable =
                    switch (spec.effect()) {
                        case ERROR, DELAY -> request.info().resourceRequest();
                        case LOST_RESPONSE -> request.isWrite();
                        case WATCH_LAG, WATCH_DROP, WATCH_EXPIRY ->
                                request.info().verb().equals("watch");
                    };
            return applicable
                    && spec.attributes().entrySet().stream()
                            .allMatch(each -> has(request, each.getKey(), each.getValue()));
        }

        /** Counts a hit unless the fault is used up. */
        boolean tryHit() {
            return hits.getAndUpdate(count -> count < spec.times() ? count + 1 : count)
                    < spec.times();
        }

        void note(ClientRequest request) {
            notes.accept(request.caller().name(), "FAULT: " + spec + " for " + request);
        }

        @Override
        public int hits() {
            return hits.get();
        }

        @Override
        public void close() {
            faults.remove(this);
            lag.run();
        }
    }

    private static boolean has(ClientRequest request, FaultSpec.Attribute attribute, String value) {
        var info = request.info();
        return switch (attribute) {
            case CLIENT -> value.equals(request.caller().name());
            case VERB -> value.equals(info.verb());
            case RESOURCE ->
                    value.equals(info.resource())
                            || value.equals(info.resource() + "." + info.apiGroup());
            case SUBRESOURCE -> value.equals(info.subresource());
            case NAMESPACE -> value.equals(info.namespace());
            case NAME -> value.equals(request.name());
        };
    }

    /** Adds a fault. A fault for watches also affects those that are open. */
    public synchronized InjectedFault inject(FaultSpec spec) {
        var fault = new ActiveFault(spec);
        if (spec.effect() == Effect.WATCH_LAG) {
            fault.lag = watches.delay(fault::matches, spec.duration());
        }
        if (fault.isForWatches()) {
            fault.found = watches.matching(fault::matches);
        }
        fault.hits.set(fault.found.size());
        faults.add(fault);
        for (var watch : fault.found) {
            fault.note(watch.request());
            end(watch, spec.effect());
        }
        return fault;
    }

    private static void end(WatchRelay watch, Effect effect) {
        if (effect == Effect.WATCH_DROP) {
            watch.drop();
        } else if (effect == Effect.WATCH_EXPIRY) {
            watch.expire();
        }
    }

    /**
     * Returns the decorator for a cluster that has no other interceptors.
     *
     * @param client returns the name by which faults select a request's client
     */
    public RequestDecorator decorator(Function<ApiRequest, String> client) {
        return ResponseLostException.closingConnection((request, next) -> {
            var name = client.apply(request);
            var named =
                    new ClientRequest(
                            new Caller(name, Caller.Role.CLIENT, request.user(), NONE),
                            request,
                            new Author(name, false, request.info().verb()));
            return intercept(named, () -> watches.relay(named, next.get()));
        });
    }

    @Override
    public ApiResponse intercept(ClientRequest request, Next next) throws InterruptedException {
        var response = serve(request, next);
        if (response instanceof ApiResponse.Watch watch
                && watch.frames() instanceof WatchRelay relay) {
            opened(relay);
        }
        return response;
    }

    private ApiResponse serve(ClientRequest request, Next next) throws InterruptedException {
        for (var fault : faults) {
            if (!fault.isForWatches() && fault.matches(request) && fault.tryHit()) {
                fault.note(request);
                if (fault.spec.effect() != Effect.DELAY) {
                    throw fault.spec.effect() == Effect.ERROR
                            ? failure(fault.spec.code())
                            : loseResponse(next);
                }
                Thread.sleep(fault.spec.duration());
                break;
            }
        }
        return next.proceed();
    }

    /**
     * Applies the faults for watches to one that is now among the open ones, so that it cannot miss
     * a fault that was injected while its request was served.
     */
    private synchronized void opened(WatchRelay watch) {
        for (var fault : faults) {
            // A lag is applied separately and does not keep later faults from a watch.
            if (fault.isForWatches()
                    && fault.matches(watch.request())
                    && !fault.found.contains(watch)
                    && fault.tryHit()
                    && fault.spec.effect() != Effect.WATCH_LAG) {
                fault.note(watch.request());
                end(watch, fault.spec.effect());
                return;
            }
        }
    }

    private static ResponseLostException loseResponse(Next next) throws InterruptedException {
        try {
            next.proceed();
        } catch (ApiException lostToo) {
            return new ResponseLostException();
        }
        return new ResponseLostException();
    }

    /** Returns the error that a client receives for an injected status code. */
    private static ApiException failure(int code) {
        return ApiException.of(
                new Status(Status.FAILURE, "error injected by the test", reason(code), null, code));
    }

    /**
     * Returns upstream's <a href="https://pkg.go.dev/k8s.io/apimachinery/pkg/apis/meta/v1">Status
     * reason</a> for the code.
     */
    private static String reason(int code) {
        return switch (code) {
            case 400 -> "BadRequest";
            case 401 -> "Unauthorized";
            case 403 -> "Forbidden";
            case 404 -> "NotFound";
            case 409 -> "Conflict";
            case 410 -> "Expired";
            case 422 -> "Invalid";
            case 429 -> "TooManyRequests";
            case 500 -> "InternalError";
            case 503 -> "ServiceUnavailable";
            case 504 -> "Timeout";
            default -> "";
        };
    }
}
