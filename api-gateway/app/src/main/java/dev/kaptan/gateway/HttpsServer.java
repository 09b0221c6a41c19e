package dev.kaptan.gateway;

import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.http.HttpListener;
import dev.kaptan.api.http.ListenAddress;
import dev.kaptan.gateway.engine.EngineStarter;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.RootCause;
import dev.kaptan.service.http.SecondaryAddressListener;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Objects;

import javax.net.ssl.SSLContext;

/** Opens the gateway's port, and drains it on shutdown. */
final class HttpsServer {

    private static final Logger log = LoggerFactory.getLogger(HttpsServer.class);

    private final GatewayProperties properties;
    private final SSLContext tls;
    private final RequestHandler requests;
    private final EngineStarter engine;
    private volatile @Nullable HttpListener listener;

    HttpsServer(
            GatewayProperties properties,
            SSLContext tls,
            RequestHandler requests,
            EngineStarter engine) {
        this.properties = properties;
        this.tls = tls;
        this.requests = requests;
        this.engine = engine;
    }

    /** Also starts the engine, which needs to know the port. */
    void start() {
        var bound = bind(properties.listen());
        listener = bound;
        var bridge = properties.bridgeAddress();
        if (bridge != null && !properties.listen().address().isAnyLocalAddress()) {
            SecondaryAddressListener.add(bound.connector(), bridge);
        }
        engine.start(bound.port());
        bound.start(requests);
    }

    private HttpListener bind(ListenAddress address) {
        try {
            return HttpListener.httpsOrLoopbackHttp(
                    new ListenAddress(address.address().getHostAddress(), address.port()), tls);
        } catch (UncheckedIOException e) {
            if (RootCause.message(e).toLowerCase(Locale.ROOT).contains("in use")) {
                throw new UserException(
                        "port "
                                + address.port()
                                + " is in use: stop the process that listens on it, or set"
                                + " kaptan.gateway.listen",
                        e);
            }
            throw e;
        }
    }

    HttpListener listener() {
        return Objects.requireNonNull(listener, "the server is not running");
    }

    /**
     * Fails {@code /readyz}, and closes the port when the clients have left. An interrupt ends the
     * wait but is not propagated, because Jetty would then leave its connections open.
     */
    void stop() {
        var open = listener();
        engine.announceShutdown();
        try {
            Thread.sleep(properties.shutdown().delayDuration());
            open.drain(engine::endWatches, properties.shutdown().timeout());
        } catch (InterruptedException e) {
            log.debug("Stopped waiting for clients", e);
        } finally {
            open.close();
            listener = null;
        }
    }
}
