package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.server.InFlightRequests;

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
 * The outermost step of every request: finds out what it is about, bounds its time, counts it, and
 * turns whatever is thrown further in into a Status.
 */
public final class RequestLifecycleFilter implements Filter {

    private static final Logger log = LoggerFactory.getLogger(RequestLifecycleFilter.class);
    private static final int AUDIT_ID_LENGTH = 64;
    private static final int SHORT_BODY = 64 * 1024;

    private final RequestDeadlines deadlines;
    private final InFlightRequests running;
    private final CompletionListener requests;
    private final RandomGenerator random;

    public RequestLifecycleFilter(
            RequestDeadlines deadlines,
            InFlightRequests running,
            CompletionListener requests,
            RandomGenerator random) {
        this.deadlines = deadlines;
        this.running = running;
        this.requests = requests;
        this.random = random;
    }

    /** Hears of every request when it is over. */
    @FunctionalInterface
    public interface CompletionListener {
        void answered(RequestContext call, int code, long nanos);
    }

    @Override
    public void doFilter(ServletRequest servlet, ServletResponse answer, FilterChain chain)
            throws IOException {
        var request = (HttpServletRequest) servlet;
        var response = (HttpServletResponse) answer;
        long start = System.nanoTime();
        response.setHeader("Audit-Id", auditId(request.getHeader("Audit-ID")));
        response.setHeader("Cache-Control", "no-cache, private");
        try {
            var call = RequestContext.begin(request);
            running.begin(request, call.endsWithServer());
            bounded(call, request, response, chain);
            requests.answered(call, response.getStatus(), System.nanoTime() - start);
        } catch (ApiException e) {
            StatusWriter.write(e, request, response);
        }
    }

    private void bounded(
            RequestContext call, HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException {
        try (var deadline = deadlines.begin(call)) {
            try {
                Duration allowed = call.timeout();
                if (allowed.isPositive()) {
                    deadline.shorten(allowed);
                }
                chain.doFilter(request, response);
            } catch (IOException | ServletException | RuntimeException | Error e) {
                answer(deadline.passed() ? RequestDeadlines.passedStatus() : e, request, response);
            }
        }
    }

    private void answer(Throwable thrown, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (response.isCommitted()) {
            cut(thrown, request);
        }
        switch (thrown) {
            case ServletException e when e.getCause() != null ->
                    answer(e.getCause(), request, response);
            case ApiException e -> write(e, request, response);
            case StoreException e when e.reason() == StoreException.Reason.UNAVAILABLE ->
                    write(
                            ApiException.serviceUnavailable(String.valueOf(e.getMessage())),
                            request,
                            response);
            case IOException e -> cut(e, request);
            default -> {
                log.error("{} {} failed", request.getMethod(), request.getRequestURI(), thrown);
                write(ApiException.internalError(thrown), request, response);
            }
        }
    }

    /**
     * Only a broken connection tells a client that has half an answer, and nothing tells one that
     * has gone. Jetty logs exceptions other than this one.
     */
    private static void cut(Throwable thrown, HttpServletRequest request) throws IOException {
        log.debug("{} {} was cut", request.getMethod(), request.getRequestURI(), thrown);
        throw new EofException(thrown);
    }

    private static void write(
            ApiException failure, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.resetBuffer();
        takeIn(failure, request);
        try {
            StatusWriter.write(failure, request, response);
            response.flushBuffer();
        } catch (IOException e) {
            cut(e, request);
        }
    }

    /**
     * An answer that comes before the end of the body ends an HTTP/2 stream with an error, and some
     * clients show that instead. So a short body is read first, as that of a served request is.
     */
    private static void takeIn(ApiException failure, HttpServletRequest request) {
        long length = request.getContentLengthLong();
        if (length > 0
                && length <= SHORT_BODY
                && failure.code() != HttpServletResponse.SC_UNAUTHORIZED
                && failure.code() != HttpServletResponse.SC_GATEWAY_TIMEOUT
                && !RequestContext.of(request).longRunning() // no deadline would end the wait
                && request.getHeader("Expect") == null) {
            try {
                request.getInputStream().skip(length);
            } catch (IOException | IllegalStateException e) {
                log.debug("the body of {} does not end", request.getRequestURI(), e);
            }
        }
    }

    private String auditId(@org.jspecify.annotations.Nullable String given) {
        return given == null || given.isEmpty() || given.length() > AUDIT_ID_LENGTH
                ? new UUID(random.nextLong(), random.nextLong()).toString()
                : given;
    }
}
