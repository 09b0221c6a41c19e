package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authorization.RequestInfo;
import dev.kaptan.service.concurrent.ScopedThreadLocal;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Rejects new objects, whatever the verb, and limits the growth of others while live objects nearly
 * fill the heap. This keeps reads, small updates and deletes working, whereas running out of memory
 * would kill the process. Leases, reviews and tokens are accepted, because cluster components
 * depend on them.
 */
public final class HeapPressureLimit {

    private static final int RETRY_AFTER_SECONDS = 5;
    private static final Set<String> WRITE_VERBS = Set.of("create", "update", "patch");

    private static final Set<String> EXEMPT_GROUPS =
            Set.of("authentication.k8s.io", "authorization.k8s.io", "coordination.k8s.io");

    /** The most that one write may add, which is enough for the status of a Pod or a Node. */
    private static final int MAX_GROWTH_BYTES = 16 * 1024;

    private static final ScopedThreadLocal<HeapPressureLimit> CURRENT = new ScopedThreadLocal<>();

    private final BooleanSupplier full;
    private final long growthPerUser;

    /** What each user's writes have added since the heap became full. */
    private final Map<String, Long> growth = new ConcurrentHashMap<>();

    /**
     * @param growthPerUser the bytes that one user's writes may add while the heap is full
     */
    public HeapPressureLimit(BooleanSupplier full, long growthPerUser) {
        this.full = full;
        this.growthPerUser = growthPerUser;
    }

    /**
     * Serves a request. Only the write pipeline knows whether an update or a patch creates an
     * object, so it calls {@link #checkWrite}.
     *
     * @throws ApiException TooManyRequests if the request must not add to the heap now
     */
    public <T> T serve(RequestInfo request, Supplier<T> serving) {
        if (!request.resourceRequest() || !WRITE_VERBS.contains(request.verb())) {
            return serving.get();
        }
        if (!full.getAsBoolean()) {
            growth.clear();
            return serving.get();
        }
        if (createsObject(request)) {
            throw rejection();
        }
        return CURRENT.callWith(this, serving);
    }

    /** Checks a write of the request that this thread serves, if there is one. */
    static void checkWrite(PendingWrite write) {
        var limit = CURRENT.get();
        if (limit != null && !limit.admits(write)) {
            throw rejection();
        }
    }

    private boolean admits(PendingWrite write) {
        var old = write.oldObject();
        if (old == null && !EXEMPT_GROUPS.contains(write.kind().group())) {
            return false;
        }
        long added =
                Json.bytes(write.object()).length - (old == null ? 0L : Json.bytes(old).length);
        if (added > MAX_GROWTH_BYTES) {
            return false;
        }
        var user = write.target().user().name();
        if (added > 0 && growth.getOrDefault(user, 0L) + added > growthPerUser) {
            return false;
        }
        growth.merge(user, added, Long::sum);
        return true;
    }

    private static ApiException rejection() {
        return ApiException.tooManyRequests(
                "The server's memory is nearly full of objects: delete some, or give the server"
                        + " more memory (kaptan up --memory SIZE, or -Xmx for a separate service).",
                RETRY_AFTER_SECONDS);
    }

    private static boolean createsObject(RequestInfo info) {
        return info.verb().equals("create")
                && info.subresource().isEmpty()
                && !EXEMPT_GROUPS.contains(info.apiGroup());
    }
}
