package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.server.InFlightRequestTracker;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.io.EofException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * The outermost filter for every request. It parses the request attributes, enforces the timeout,
 * records metrics and converts exceptions to Status responses.
 */
public final class RequestLifecycleFilter implements Filter {

    private static final Logger log = LoggerFactory.getLogger(RequestLifecycleFilter.class);
    private static final int AUDIT_ID_LENGTH = 64;
    private static final int SHORT_BODY = 64 * 1024;

    private final RequestTimeoutEnforcer deadlines;
    private final InFlightRequestTracker running;
    private final CompletionListener requests;
    private final RandomGenerator random;

    public RequestLifecycleFilter(
            RequestTimeoutEnforcer deadlines,
            InFlightRequestTracker running,
            CompletionListener requests,
            RandomGenerator random) {
        this.deadlines = deadlines;
        this.running = running;
        this.requests = requests;
        this.random = random;
    }

    /** Notified when a request completes. */
    @FunctionalInterface
    public interface CompletionListener {
        void onCompleted(RequestContext requestContext, int code, long nanos);
    }

    @Override
    public void doFilter(ServletRequest servlet, ServletResponse reply, FilterChain chain)
            throws IOException {
        var request = (HttpServletRequest) servlet;
        var response = (HttpServletResponse) reply;
        long start = System.nanoTime();
        response.setHeader("Audit-Id", auditId(request.getHeader("Audit-ID")));
        response.setHeader("Cache-Control", "no-cache, private");
        try {
            var requestContext = RequestContext.begin(request);
            running.begin(request, requestContext.isAwaitedOnShutdown());
            runWithDeadline(requestContext, request, response, chain);
            requests.onCompleted(requestContext, response.getStatus(), System.nanoTime() - start);
        } catch (ApiException e) {
            StatusWriter.write(e, request, response);
        }
    }

    private void runWithDeadline(
            RequestContext requestContext,
            HttpServletRequest request,
            HttpServletResponse response,
            FilterChain chain)
            throws IOException {
        try (var deadline = deadlines.begin(requestContext)) {
            try {
                Duration allowed = requestContext.timeout();
                if (allowed.isPositive()) {
                    deadline.shorten(allowed);
                }
                chain.doFilter(request, response);
            } catch (IOException | ServletException | RuntimeException | Error e) {
                respondWithError(
                        deadline.hasPassed() ? RequestTimeoutEnforcer.timeoutError() : e,
                        request,
                        response);
            }
        }
    }

    private void respondWithError(
            Throwable thrown, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (response.isCommitted()) {
            abortConnection(thrown, request);
        }
        switch (thrown) {
            case ServletException e when e.getCause() != null ->
                    respondWithError(e.getCause(), request, response);
            case ApiException e -> write(e, request, response);
            case StoreException e when e.reason() == StoreException.Reason.UNAVAILABLE ->
                    write(
                            ApiException.serviceUnavailable(String.valueOf(e.getMessage())),
                            request,
                            response);
            case IOException e -> abortConnection(e, request);
            default -> {
                log.error("{} {} failed", request.getMethod(), request.getRequestURI(), thrown);
                write(ApiException.internalError(thrown), request, response);
            }
        }
    }

    /**
     * Aborts the connection, the only way to signal failure after a partial response. Uses an
     * exception type that Jetty does not log.
     */
    private static void abortConnection(Throwable thrown, HttpServletRequest request)
            throws IOException {
        log.debug("{} {} was cut", request.getMethod(), request.getRequestURI(), thrown);
        throw new EofException(thrown);
    }

    private static void write(
            ApiException failure, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.resetBuffer();
        drainBody(failure, request);
        try {
            StatusWriter.write(failure, request, response);
            response.flushBuffer();
        } catch (IOException e) {
            abortConnection(e, request);
        }
    }

    /**
     * Drains a short request body before an error response. Otherwise the HTTP/2 stream is reset,
     * and some clients report the reset instead of the error.
     */
    private static void drainBody(ApiException failure, HttpServletRequest request) {
        long length = request.getContentLengthLong();
        if (length > 0
                && length <= SHORT_BODY
                && failure.code() != HttpServletResponse.SC_UNAUTHORIZED
                && failure.code() != HttpServletResponse.SC_GATEWAY_TIMEOUT
                && !RequestContext.of(request).isLongRunning() // no deadline would end the wait
                && request.getHeader("Expect") == null) {
            try {
                request.getInputStream().skip(length);
            } catch (IOException | IllegalStateException e) {
                log.debug("Failed to drain the request body of {}", request.getRequestURI(), e);
            }
        }
    }

    private String auditId(@org.jspecify.annotations.Nullable String given) {
        return given == null || given.isEmpty() || given.length() > AUDIT_ID_LENGTH
                ? new UUID(random.nextLong(), random.nextLong()).toString()
                : given;
    }
}
