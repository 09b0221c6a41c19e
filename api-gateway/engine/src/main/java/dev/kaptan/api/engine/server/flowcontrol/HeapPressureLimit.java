package dev.kaptan.api.engine.server.flowcontrol;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Rejects create requests while live objects nearly fill the heap. This keeps reads, updates and
 * deletes working, whereas running out of memory would kill the process. Leases, reviews and tokens
 * are always accepted, because cluster components depend on them.
 */
public final class HeapPressureLimit {

    private static final int RETRY_AFTER_SECONDS = 5;

    private static final Set<String> EXEMPT_GROUPS =
            Set.of("authentication.k8s.io", "authorization.k8s.io", "coordination.k8s.io");

    private final BooleanSupplier full;

    public HeapPressureLimit(BooleanSupplier full) {
        this.full = full;
    }

    /**
     * @throws ApiException TooManyRequests if the request must not add to the heap now
     */
    public void check(RequestInfo request) {
        if (createsObject(request) && full.getAsBoolean()) {
            throw ApiException.tooManyRequests(
                    "The server's memory is nearly full of objects: delete some, or give the server"
                        + " more memory (kaptan up --memory SIZE, or -Xmx for a separate service).",
                    RETRY_AFTER_SECONDS);
        }
    }

    private static boolean createsObject(RequestInfo info) {
        return info.resourceRequest()
                && info.verb().equals("create")
                && info.subresource().isEmpty()
                && !EXEMPT_GROUPS.contains(info.apiGroup());
    }
}
