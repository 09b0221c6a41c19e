package dev.kaptan.cluster.intercept;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;

/** The watches of a test's clients, and the lags that apply to them. Thread-safe. */
public final class OpenWatches {

    /** A lag that lasts until it is removed. It is also the longest one. */
    public static final Duration INDEFINITE = Duration.ofDays(365);

    private final Set<WatchRelay> open = ConcurrentHashMap.newKeySet();
    private final List<Function<WatchRelay, Duration>> lags = new CopyOnWriteArrayList<>();

    /** Returns the response, which is relayed if it is a watch. */
    public ApiResponse relay(ClientRequest request, ApiResponse response) {
        if (!(response instanceof ApiResponse.Watch watch)) {
            return response;
        }
        var relay = new WatchRelay(request, watch, this);
        open.add(relay);
        return new ApiResponse.Watch(watch.contentType(), relay);
    }

    void remove(WatchRelay relay) {
        open.remove(relay);
    }

    /** Returns the open watches whose request matches. */
    public List<WatchRelay> matching(Predicate<ClientRequest> filter) {
        return open.stream().filter(each -> filter.test(each.request())).toList();
    }

    /** Delays the events of open and future watches that match, until the result is run. */
    public Runnable delay(Predicate<ClientRequest> filter, Duration lag) {
        var bounded = lag.compareTo(INDEFINITE) < 0 ? lag : INDEFINITE;
        Function<WatchRelay, Duration> rule =
                watch -> filter.test(watch.request()) ? bounded : Duration.ZERO;
        lags.add(rule);
        open.forEach(WatchRelay::wake);
        return () -> {
            lags.remove(rule);
            open.forEach(WatchRelay::wake);
        };
    }

    Duration lagOf(WatchRelay watch) {
        return lags.stream()
                .map(rule -> rule.apply(watch))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }
}
