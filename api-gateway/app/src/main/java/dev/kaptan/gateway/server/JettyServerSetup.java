package dev.kaptan.gateway.server;

import dev.kaptan.service.http.RequestThreadPools;
import dev.kaptan.service.http.SecondaryAddressListener;
import dev.kaptan.service.http.SlowHeaderReaper;
import dev.kaptan.service.http.TcpKeepAlive;

import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.ee11.websocket.server.config.JettyWebSocketServletContainerInitializer;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Server;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;

import javax.net.ssl.SSLContext;

/**
 * Configures Spring Boot's Jetty with our connector, one virtual thread per request, and WebSocket
 * upgrades.
 */
public final class JettyServerSetup {

    private JettyServerSetup() {}

    /**
     * Creates the web server factory.
     *
     * @param bridgeAddress a second address to listen on once the host has it, or null
     * @param shutdown drains clients before the server stops
     */
    public static JettyServletWebServerFactory factory(
            SSLContext tls,
            ListenAddress listen,
            @Nullable String bridgeAddress,
            GracefulShutdown shutdown) {
        var factory = new JettyServletWebServerFactory(listen.port());
        factory.setAddress(listen.address());
        factory.setRegisterDefaultServlet(false);
        factory.setThreadPool(RequestThreadPools.unbounded("https"));
        factory.addServerCustomizers(
                server -> customize(server, tls, listen, bridgeAddress, shutdown));
        return factory;
    }

    private static void customize(
            Server server,
            SSLContext tls,
            ListenAddress listen,
            @Nullable String bridgeAddress,
            GracefulShutdown shutdown) {
        var connector = HttpsConnectorFactory.create(server, tls, listen);
        if (bridgeAddress != null && !listen.address().isAnyLocalAddress()) {
            SecondaryAddressListener.add(connector, bridgeAddress);
        }
        shutdown.setConnector(connector);
        connector.addBean(new SlowHeaderReaper(connector, SlowHeaderReaper.READ_HEADER_TIMEOUT));
        server.setConnectors(new Connector[] {connector});
        server.setErrorHandler(new StatusErrorHandler());
        TcpKeepAlive.install(server);
        for (var context : server.getDescendants(ServletContextHandler.class)) {
            context.getServletHandler().setDecodeAmbiguousURIs(true);
            JettyWebSocketServletContainerInitializer.configure(context, null);
        }
    }
}
