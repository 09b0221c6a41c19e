package dev.kaptan.gateway.flowcontrol;

import dev.kaptan.api.engine.endpoints.flowcontrol.FlowControlRules;
import dev.kaptan.api.engine.endpoints.flowcontrol.RequestClassification;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.flowcontrol.queueset.FlowControlGate;
import dev.kaptan.gateway.flowcontrol.queueset.SeatTicket;
import dev.kaptan.gateway.http.FlowControlSeat;
import dev.kaptan.gateway.http.RequestContext;
import dev.kaptan.plugin.authentication.User;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Limits concurrent requests like upstream's <a
 * href="https://kubernetes.io/docs/concepts/cluster-administration/flow-control/">API Priority and
 * Fairness</a>, with FlowSchemas deciding how they are queued. A watch holds a seat until it is
 * established. Streams and proxied requests never hold a seat.
 */
public final class PriorityAndFairnessFilter implements Filter {

    private static final int RETRY_AFTER_SECONDS = 1;
    private static final String SCHEMA_HEADER = "X-Kubernetes-PF-FlowSchema-UID";
    private static final String LEVEL_HEADER = "X-Kubernetes-PF-PriorityLevel-UID";

    private final FlowControlGate gate;
    private final Supplier<FlowControlRules> rules;
    private final Supplier<User> user;
    private final long maxQueueWaitNanos;
    private final FlowControlMetrics metrics;

    /**
     * Creates the filter.
     *
     * @param maxQueueWait how long a request may wait in a queue
     */
    public PriorityAndFairnessFilter(
            FlowControlGate gate,
            Supplier<FlowControlRules> rules,
            Supplier<User> user,
            Duration maxQueueWait,
            FlowControlMetrics metrics) {
        this.gate = gate;
        this.rules = rules;
        this.user = user;
        this.maxQueueWaitNanos = maxQueueWait.toNanos();
        this.metrics = metrics;
    }

    @Override
    public void doFilter(ServletRequest servlet, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        var request = (HttpServletRequest) servlet;
        var requestContext = RequestContext.of(request);
        var current = rules.get();
        metrics.publishLimits(current, gate);
        var requestClassification =
                requestContext.isLongRunning() && !requestContext.info().verb().equals("watch")
                        ? null
                        : current.classify(user.get(), requestContext.info());
        if (requestClassification == null) {
            chain.doFilter(request, response);
            return;
        }
        var reply = (HttpServletResponse) response;
        reply.setHeader(SCHEMA_HEADER, requestClassification.schemaUid());
        reply.setHeader(LEVEL_HEADER, requestClassification.level().uid());
        if (requestClassification.level().limits() == null) {
            serve(requestContext, request, response, chain);
            return;
        }
        long arrived = System.nanoTime();
        var ticket = acquireSeat(current, requestClassification);
        requestContext.waitNanos().add(System.nanoTime() - arrived);
        FlowControlSeat.attach(request, () -> gate.release(ticket));
        try {
            serve(requestContext, request, response, chain);
        } finally {
            gate.release(ticket);
        }
    }

    private void serve(
            RequestContext requestContext,
            ServletRequest request,
            ServletResponse response,
            FilterChain chain)
            throws IOException, ServletException {
        if (requestContext.isLongRunning()) {
            chain.doFilter(request, response);
            return;
        }
        var running = metrics.inFlightCounter(requestContext.info());
        running.increment();
        try {
            chain.doFilter(request, response);
        } finally {
            running.decrement();
        }
    }

    private SeatTicket acquireSeat(
            FlowControlRules current, RequestClassification requestClassification)
            throws IOException {
        metrics.registerLevel(requestClassification.level().name(), gate);
        var ticket = gate.arrive(current, requestClassification);
        if (ticket == null) {
            throw reject(requestClassification, "queue-full");
        }
        if (!ticket.mayRun() && !await(ticket)) {
            throw reject(requestClassification, "time-out");
        }
        return ticket;
    }

    private ApiException reject(RequestClassification requestClassification, String reason) {
        metrics.recordRejection(requestClassification, reason);
        return ApiException.tooManyRequests(
                "Too many requests, please try again later.", RETRY_AFTER_SECONDS);
    }

    /** Waits for a seat; returns false on a queue timeout. A request timeout interrupts it. */
    private boolean await(SeatTicket ticket) throws IOException {
        try {
            return gate.await(ticket, maxQueueWaitNanos);
        } catch (InterruptedException e) {
            throw new InterruptedIOException("interrupted while waiting for a seat");
        }
    }
}
