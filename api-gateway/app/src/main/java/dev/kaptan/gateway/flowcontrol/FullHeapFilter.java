package dev.kaptan.gateway.flowcontrol;

import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.RequestContext;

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
 * Refuses new objects while live ones nearly fill the heap. A process without memory ends, and all
 * its clients with it; one that refuses goes on serving reads, updates and the deletions that help.
 * Leases, reviews and tokens keep the cluster's own parts at work: they are always taken.
 */
public final class FullHeapFilter implements Filter {

    private static final int RETRY_AFTER_SECONDS = 5;

    private static final Set<String> UNKEPT_GROUPS =
            Set.of("authentication.k8s.io", "authorization.k8s.io", "coordination.k8s.io");

    private final BooleanSupplier full;

    public FullHeapFilter(BooleanSupplier full) {
        this.full = full;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (makesObjects(RequestContext.of((HttpServletRequest) request).info()) && full.getAsBoolean()) {
            throw ApiException.tooManyRequests(
                    "The server's memory is nearly full of objects: delete some, or give the server"
                        + " more memory (kaptan up --memory SIZE, or -Xmx for a separate service).",
                    RETRY_AFTER_SECONDS);
        }
        chain.doFilter(request, response);
    }

    private static boolean makesObjects(RequestInfo info) {
        return info.resourceRequest()
                && info.verb().equals("create")
                && info.subresource().isEmpty()
                && !UNKEPT_GROUPS.contains(info.apiGroup());
    }
}
