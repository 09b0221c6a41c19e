package dev.kaptan.gateway.flowcontrol;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.RequestContext;
import dev.kaptan.plugin.authorization.RequestInfo;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;

import java.io.IOException;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Rejects create requests while live objects nearly fill the heap. This keeps reads, updates and
 * deletes working, whereas running out of memory would kill the process. Leases, reviews and tokens
 * are always accepted, because cluster components depend on them.
 */
public final class HeapPressureFilter implements Filter {

    private static final int RETRY_AFTER_SECONDS = 5;

    private static final Set<String> EXEMPT_GROUPS =
            Set.of("authentication.k8s.io", "authorization.k8s.io", "coordination.k8s.io");

    private final BooleanSupplier full;

    public HeapPressureFilter(BooleanSupplier full) {
        this.full = full;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (createsObject(RequestContext.of((HttpServletRequest) request).info())
                && full.getAsBoolean()) {
            throw ApiException.tooManyRequests(
                    "The server's memory is nearly full of objects: delete some, or give the server"
                        + " more memory (kaptan up --memory SIZE, or -Xmx for a separate service).",
                    RETRY_AFTER_SECONDS);
        }
        chain.doFilter(request, response);
    }

    private static boolean createsObject(RequestInfo info) {
        return info.resourceRequest()
                && info.verb().equals("create")
                && info.subresource().isEmpty()
                && !EXEMPT_GROUPS.contains(info.apiGroup());
    }
}
