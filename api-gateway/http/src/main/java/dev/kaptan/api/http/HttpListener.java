package dev.kaptan.api.http;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.engine.server.exchange.StatusWriter;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.concurrent.BlockingIoThreads;
import dev.kaptan.service.http.CloseAllOnStopConnector;

import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

import javax.net.ssl.SSLContext;

/** A port of an API server. It accepts connections at once, and serves them once started. */
public final class HttpListener implements AutoCloseable {

    private static final int BACKLOG = 1024;

    private final CloseAllOnStopConnector connector;
    private final @Nullable LoopbackGuard guard;
    private final InFlightRequestTracker inFlight = new InFlightRequestTracker();
    private final ExecutorService threads = BlockingIoThreads.perTask("api");
    private volatile RequestHandler handler =
            exchange -> {
                throw ApiException.serviceUnavailable("the server has not started");
            };

    private HttpListener(
            CloseAllOnStopConnector connector,
            ListenAddress address,
            @Nullable LoopbackGuard guard) {
        this.connector = connector;
        this.guard = guard;
        connector.setHost(address.host());
        connector.setPort(address.port());
        connector.setAcceptQueueSize(BACKLOG);
        connector.addBean(new Dispatcher(), false);
        try {
            connector.open();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on " + address, e);
        }
    }

    /**
     * Binds a port for HTTPS, on which clients may present a certificate. The handler must verify
     * it.
     *
     * @throws UncheckedIOException if the port is in use
     */
    public static HttpListener https(ListenAddress address, SSLContext tls) {
        return new HttpListener(Connectors.https(JettyServers.create(), tls, false), address, null);
    }

    /**
     * Like {@link #https}, but also accepts plain HTTP for a name under localhost, from no other
     * origin. The handler decides what to serve to such a request.
     */
    public static HttpListener httpsOrLoopbackHttp(ListenAddress address, SSLContext tls) {
        return new HttpListener(Connectors.https(JettyServers.create(), tls, true), address, null);
    }

    /**
     * Binds a free loopback port for plain HTTP, which only those who know {@link #url} can use.
     */
    public static HttpListener onLoopback() {
        return new HttpListener(
                Connectors.plain(JettyServers.shared()),
                new ListenAddress("127.0.0.1", 0),
                new LoopbackGuard());
    }

    /** Returns the base URL. That of a plain port contains the port's credential. */
    public String url() {
        var authority = new ListenAddress(connector.getHost(), port());
        return guard == null ? "https://" + authority : "http://" + authority + guard.prefix();
    }

    public int port() {
        return connector.getLocalPort();
    }

    /** Returns Jetty's connector, for further settings. */
    public CloseAllOnStopConnector connector() {
        return connector;
    }

    public void start(RequestHandler requests) {
        handler = requests;
        LifeCycle.start(lifeCycle());
    }

    /** A plain port shares its server with others. */
    private LifeCycle lifeCycle() {
        return guard == null ? connector.getServer() : connector;
    }

    /**
     * Stops accepting connections, and blocks until the clients have left or their requests have
     * ended.
     *
     * @param endWatches ends all watches as if they had timed out
     * @param timeout how long in-flight requests may still run
     */
    public void drain(Runnable endWatches, Duration timeout) throws InterruptedException {
        new GracefulShutdown(connector, inFlight).drain(endWatches, timeout);
    }

    /** Closes the port and its connections, and interrupts their requests. */
    @Override
    public void close() {
        LifeCycle.stop(lifeCycle());
        connector.close();
        threads.shutdownNow();
    }

    /** Receives the requests of this listener's connector. */
    private final class Dispatcher implements JettyServers.ConnectorHandler {

        /** The threads of the shared server must not block, because they outlive this listener. */
        @Override
        public void handle(Request request, Response response, Callback done) {
            var exchange = new JettyExchange(request, response, threads);
            request.addIdleTimeoutListener(timeout -> false); // only pending reads and writes fail
            if (guard == null) {
                serve(exchange, request, done);
                return;
            }
            try {
                threads.execute(() -> serve(exchange, request, done));
            } catch (RejectedExecutionException closed) {
                exchange.abort(closed, done);
            }
        }

        private void serve(JettyExchange exchange, Request request, Callback done) {
            try {
                respond(exchange, request);
            } catch (IOException | RuntimeException | Error lost) {
                exchange.abort(lost, done);
                return;
            }
            exchange.complete(done);
        }

        private void respond(Exchange exchange, Request request) throws IOException {
            try {
                if (exchange.isPlaintext()) {
                    LoopbackGuard.requireOwnOrigin(request, guard == null);
                }
                if (guard != null) {
                    guard.admit(exchange);
                }
                inFlight.begin(request, exchange.context().isAwaitedOnShutdown());
                handler.handle(exchange);
            } catch (ApiException rejection) {
                StatusWriter.write(rejection, exchange);
            }
        }
    }
}
