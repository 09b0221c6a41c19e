package dev.kaptan.gateway.server;

import dev.kaptan.service.http.CloseAllOnStopConnector;

import org.eclipse.jetty.http2.SessionContainer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

import java.time.Duration;

/**
 * Lets clients fail over to another server before this one closes their connections. It follows the
 * steps of upstream's {@code GenericAPIServer}: fail {@code /readyz}, stop accepting connections,
 * ask clients to disconnect (HTTP/2 GOAWAY or HTTP/1.1 {@code Connection: close}), end watches, and
 * finish in-flight requests. It does not wait for streams to kubelets, such as exec.
 */
public final class GracefulShutdown implements SmartLifecycle {

    /**
     * How long shutdown waits after the last response while connections are open, because a client
     * may be about to send another request.
     */
    private static final Duration QUIET_PERIOD = Duration.ofMillis(50);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

    private static final Logger log = LoggerFactory.getLogger(GracefulShutdown.class);

    /** The API server operations that a shutdown needs. */
    public interface ShutdownTarget {

        /** Makes {@code /readyz} fail. */
        void announceShutdown();

        /** Ends all watches as if they had timed out. */
        void endWatches();
    }

    private final ShutdownTarget target;
    private final InFlightRequestTracker requests;
    private final Duration delay;
    private final Duration timeout;
    private volatile @Nullable CloseAllOnStopConnector connector;
    private volatile boolean running;

    /**
     * Creates the shutdown sequence.
     *
     * @param delay how long to keep serving after {@code /readyz} fails
     * @param timeout how long in-flight requests may run after the delay
     */
    public GracefulShutdown(
            ShutdownTarget target,
            InFlightRequestTracker requests,
            Duration delay,
            Duration timeout) {
        this.target = target;
        this.requests = requests;
        this.delay = delay;
        this.timeout = timeout;
    }

    void setConnector(CloseAllOnStopConnector connector) {
        this.connector = connector;
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /**
     * Blocks until the server may close. An interrupt ends the wait but is not propagated: Jetty
     * stops next on this thread, and would leave its connections open if interrupted.
     */
    @Override
    public void stop() {
        running = false;
        target.announceShutdown();
        try {
            Thread.sleep(delay);
            var clients = connector;
            if (clients != null) {
                drainConnections(clients);
                awaitInFlightRequests(clients);
            }
        } catch (InterruptedException e) {
            log.debug("Stopped waiting for clients", e);
        }
    }

    /**
     * Asks clients to disconnect, then ends watches. In this order, a client that restarts its
     * watch already knows to use another server.
     */
    private void drainConnections(CloseAllOnStopConnector clients) {
        clients.close();
        requests.disableKeepAlive();
        for (var sessions : clients.getContainedBeans(SessionContainer.class)) {
            var left = sessions.shutdown();
        }
        target.endWatches();
    }

    private void awaitInFlightRequests(CloseAllOnStopConnector clients)
            throws InterruptedException {
        long begin = System.nanoTime();
        long lastUse = begin;
        while (clients.hasClients()) {
            long now = System.nanoTime();
            int awaited = requests.awaited();
            if (awaited > 0) {
                lastUse = now;
            } else if (now - lastUse > QUIET_PERIOD.toNanos()) {
                return;
            }
            if (now - begin > timeout.toNanos()) {
                log.warn("{} requests took longer than {} and are cut off", awaited, timeout);
                return;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
