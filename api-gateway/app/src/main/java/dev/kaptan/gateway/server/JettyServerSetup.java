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

/** Sets up Boot's Jetty: our connector, a virtual thread a request, WebSocket upgrades. */
public final class JettyServerSetup {

    private JettyServerSetup() {}

    /**
     * @param bridgeAddress a second address to listen at, once the host has it; null for none
     * @param shutdown what lets the server's clients go before it stops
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
        if (bridgeAddress != null) {
            SecondaryAddressListener.add(connector, bridgeAddress);
        }
        shutdown.of(connector);
        connector.addBean(new SlowHeaderReaper(connector, SlowHeaderReaper.LONGEST));
        server.setConnectors(new Connector[] {connector});
        server.setErrorHandler(new StatusErrorHandler());
        TcpKeepAlive.of(server);
        for (var context : server.getDescendants(ServletContextHandler.class)) {
            context.getServletHandler().setDecodeAmbiguousURIs(true);
            JettyWebSocketServletContainerInitializer.configure(context, null);
        }
    }
}
