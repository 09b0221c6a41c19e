package dev.kaptan.api.http;

import dev.kaptan.service.http.CloseAllOnStopConnector;

import org.eclipse.jetty.http2.SessionContainer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;

/**
 * Lets clients fail over to another server before this one closes their connections. It follows the
 * steps of upstream's {@code GenericAPIServer}: stop accepting connections, ask clients to
 * disconnect (HTTP/2 GOAWAY or HTTP/1.1 {@code Connection: close}), end watches, and finish
 * in-flight requests. It does not wait for streams to kubelets, such as exec.
 */
record GracefulShutdown(CloseAllOnStopConnector clients, InFlightRequestTracker requests) {

    /**
     * How long shutdown waits after the last response while connections are open, because a client
     * may be about to send another request.
     */
    private static final Duration QUIET_PERIOD = Duration.ofMillis(50);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

    private static final Logger log = LoggerFactory.getLogger(GracefulShutdown.class);

    /**
     * Asks clients to disconnect, then ends watches. In this order, a client that restarts its
     * watch already knows to use another server.
     */
    void drain(Runnable endWatches, Duration timeout) throws InterruptedException {
        clients.close();
        requests.disableKeepAlive();
        for (var sessions : clients.getContainedBeans(SessionContainer.class)) {
            var left = sessions.shutdown();
        }
        endWatches.run();
        awaitInFlightRequests(timeout);
    }

    private void awaitInFlightRequests(Duration timeout) throws InterruptedException {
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
