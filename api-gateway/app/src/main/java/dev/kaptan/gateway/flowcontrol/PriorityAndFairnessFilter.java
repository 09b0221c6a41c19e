package dev.kaptan.gateway.flowcontrol;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.endpoints.flowcontrol.FlowControlRules;
import dev.kaptan.api.engine.endpoints.flowcontrol.RequestClassification;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.flowcontrol.queueset.FlowControlGate;
import dev.kaptan.gateway.flowcontrol.queueset.SeatTicket;
import dev.kaptan.gateway.http.FlowControlSeat;
import dev.kaptan.gateway.http.RequestContext;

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
 * Bounds the requests served at a time as upstream's <a
 * href="https://kubernetes.io/docs/concepts/cluster-administration/flow-control/">priority and
 * fairness</a>: FlowSchemas decide which of them wait for others. A watch counts until it has
 * begun; streams and proxied requests never do.
 */
public final class PriorityAndFairnessFilter implements Filter {

    private static final int RETRY_AFTER_SECONDS = 1;
    private static final String SCHEMA_HEADER = "X-Kubernetes-PF-FlowSchema-UID";
    private static final String LEVEL_HEADER = "X-Kubernetes-PF-PriorityLevel-UID";

    private final FlowControlGate gate;
    private final Supplier<FlowControlRules> rules;
    private final Supplier<User> user;
    private final long patienceNanos;
    private final FlowControlMetrics metrics;

    /**
     * @param patience how long a request may wait for its turn
     */
    public PriorityAndFairnessFilter(
            FlowControlGate gate,
            Supplier<FlowControlRules> rules,
            Supplier<User> user,
            Duration patience,
            FlowControlMetrics metrics) {
        this.gate = gate;
        this.rules = rules;
        this.user = user;
        this.patienceNanos = patience.toNanos();
        this.metrics = metrics;
    }

    @Override
    public void doFilter(ServletRequest servlet, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        var request = (HttpServletRequest) servlet;
        var call = RequestContext.of(request);
        var current = rules.get();
        var flow =
                call.longRunning() && !call.info().verb().equals("watch")
                        ? null
                        : current.flow(user.get(), call.info());
        if (flow == null) {
            chain.doFilter(request, response);
            return;
        }
        var answer = (HttpServletResponse) response;
        answer.setHeader(SCHEMA_HEADER, flow.schemaUid());
        answer.setHeader(LEVEL_HEADER, flow.level().uid());
        if (flow.level().limits() == null) {
            serve(call, request, response, chain);
            return;
        }
        long arrived = System.nanoTime();
        var ticket = ticket(current, flow);
        call.waited().add(System.nanoTime() - arrived);
        FlowControlSeat.keep(request, () -> gate.leave(ticket));
        try {
            serve(call, request, response, chain);
        } finally {
            gate.leave(ticket);
        }
    }

    private void serve(
            RequestContext call, ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (call.longRunning()) {
            chain.doFilter(request, response);
            return;
        }
        var running = metrics.running(call.info());
        running.increment();
        try {
            chain.doFilter(request, response);
        } finally {
            running.decrement();
        }
    }

    private SeatTicket ticket(FlowControlRules current, RequestClassification flow) throws IOException {
        metrics.seen(flow.level().name(), gate);
        var ticket = gate.arrive(current, flow);
        if (ticket == null) {
            throw refused(flow, "queue-full");
        }
        if (!ticket.mayRun() && !await(ticket)) {
            throw refused(flow, "time-out");
        }
        return ticket;
    }

    private ApiException refused(RequestClassification flow, String reason) {
        metrics.refused(flow, reason);
        return ApiException.tooManyRequests(
                "Too many requests, please try again later.", RETRY_AFTER_SECONDS);
    }

    /** The time limit of the whole request ends the waiting, too, by an interrupt. */
    private boolean await(SeatTicket ticket) throws IOException {
        try {
            return gate.await(ticket, patienceNanos);
        } catch (InterruptedException e) {
            throw new InterruptedIOException("interrupted while waiting for a seat");
        }
    }
}
