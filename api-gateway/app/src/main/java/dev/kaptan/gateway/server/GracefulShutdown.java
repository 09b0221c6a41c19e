package dev.kaptan.gateway.server;

import dev.kaptan.service.http.CleanShutdownConnector;

import org.eclipse.jetty.http2.SessionContainer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

import java.time.Duration;

/**
 * Lets clients move on to another server before this one closes their connections. The steps are
 * those of upstream's {@code GenericAPIServer}: {@code /readyz} fails, no connection is taken any
 * more, clients are told to leave (GOAWAY of HTTP/2, {@code Connection: close} of HTTP/1.1),
 * watches end, and running requests are answered. Streams to nodes are not waited for.
 */
public final class GracefulShutdown implements SmartLifecycle {

    /**
     * A client may be about to send a request over a connection that it believes to be open. So the
     * server stays for this time after the last answer, unless all connections are closed.
     */
    private static final Duration QUIET = Duration.ofMillis(50);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(2);

    private static final Logger log = LoggerFactory.getLogger(GracefulShutdown.class);

    /** What clients get from the server. */
    public interface ShutdownTarget {

        /** Makes {@code /readyz} fail. */
        void announceShutdown();

        /** Ends watches as if their time was over. */
        void endWatches();
    }

    private final ShutdownTarget served;
    private final InFlightRequests requests;
    private final Duration delay;
    private final Duration timeout;
    private volatile @Nullable CleanShutdownConnector connector;
    private volatile boolean running;

    /**
     * @param delay how long everything goes on once {@code /readyz} fails
     * @param timeout longest time that running requests get after the delay
     */
    public GracefulShutdown(
            ShutdownTarget served, InFlightRequests requests, Duration delay, Duration timeout) {
        this.served = served;
        this.requests = requests;
        this.delay = delay;
        this.timeout = timeout;
    }

    void of(CleanShutdownConnector connector) {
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
     * Returns when the server may close. An interrupt ends the wait and nothing else: Jetty, which
     * stops next, would leave its connections open if it was interrupted.
     */
    @Override
    public void stop() {
        running = false;
        served.announceShutdown();
        try {
            Thread.sleep(delay);
            var clients = connector;
            if (clients != null) {
                sendAway(clients);
                awaitAnswers(clients);
            }
        } catch (InterruptedException e) {
            log.debug("clients are not waited for any longer", e);
        }
    }

    /** A client that begins its watch anew knows by then that it has to go elsewhere. */
    private void sendAway(CleanShutdownConnector clients) {
        clients.close();
        requests.endConnections();
        for (var sessions : clients.getContainedBeans(SessionContainer.class)) {
            var left = sessions.shutdown();
        }
        served.endWatches();
    }

    private void awaitAnswers(CleanShutdownConnector clients) throws InterruptedException {
        long begin = System.nanoTime();
        long lastUse = begin;
        while (clients.hasClients()) {
            long now = System.nanoTime();
            int awaited = requests.awaited();
            if (awaited > 0) {
                lastUse = now;
            } else if (now - lastUse > QUIET.toNanos()) {
                return;
            }
            if (now - begin > timeout.toNanos()) {
                log.warn("{} requests took longer than {} and are cut off", awaited, timeout);
                return;
            }
            Thread.sleep(BETWEEN_LOOKS);
        }
    }
}
