package dev.kaptan.api.engine.server.flowcontrol;

import dev.kaptan.api.engine.endpoints.flowcontrol.FlowControlRules;
import dev.kaptan.api.engine.endpoints.flowcontrol.RequestClassification;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.flowcontrol.queueset.FlowControlGate;
import dev.kaptan.api.engine.server.flowcontrol.queueset.SeatTicket;
import dev.kaptan.api.engine.server.metrics.DeferredMeters;
import dev.kaptan.api.model.status.ApiException;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.SecureRandom;
import java.time.Duration;

/**
 * Limits concurrent requests like upstream's <a
 * href="https://kubernetes.io/docs/concepts/cluster-administration/flow-control/">API Priority and
 * Fairness</a>, with FlowSchemas deciding how they are queued. A watch holds a seat until it is
 * established. Streams and proxied requests never hold a seat.
 */
public final class PriorityAndFairness {

    private static final int RETRY_AFTER_SECONDS = 1;
    private static final String SCHEMA_HEADER = "X-Kubernetes-PF-FlowSchema-UID";
    private static final String LEVEL_HEADER = "X-Kubernetes-PF-PriorityLevel-UID";

    private final FlowControlGate gate;
    private final long maxQueueWaitNanos;
    private final FlowControlMetrics metrics;

    /** A request's permission to run. */
    @FunctionalInterface
    public interface Seat extends AutoCloseable {

        /** Releases the seat. That of a watch may be released twice. */
        @Override
        void close();
    }

    /**
     * @param seats the maximum number of concurrent requests
     * @param maxQueueWait how long a request may wait in a queue
     */
    public PriorityAndFairness(int seats, Duration maxQueueWait, DeferredMeters meters) {
        this.gate = new FlowControlGate(seats, System::nanoTime, new SecureRandom().nextLong());
        this.maxQueueWaitNanos = maxQueueWait.toNanos();
        this.metrics = new FlowControlMetrics(meters);
    }

    /**
     * Blocks until the request may run.
     *
     * @throws ApiException TooManyRequests if its queue is full or it has waited too long
     */
    public Seat admit(Exchange exchange, FlowControlRules rules) throws IOException {
        var context = exchange.context();
        metrics.publishLimits(rules, gate);
        var flow =
                context.isLongRunning() && !context.info().verb().equals("watch")
                        ? null
                        : rules.classify(exchange.user(), context.info());
        if (flow == null) {
            return () -> {};
        }
        exchange.setHeader(SCHEMA_HEADER, flow.schemaUid());
        exchange.setHeader(LEVEL_HEADER, flow.level().uid());
        long arrived = System.nanoTime();
        var ticket = flow.level().limits() == null ? null : acquireSeat(rules, flow);
        context.waitNanos().add(System.nanoTime() - arrived);
        var inFlight = metrics.inFlightCounter(context.info());
        int counted = context.isLongRunning() ? 0 : 1;
        inFlight.add(counted);
        return () -> {
            inFlight.add(-counted);
            if (ticket != null) {
                gate.release(ticket);
            }
        };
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
