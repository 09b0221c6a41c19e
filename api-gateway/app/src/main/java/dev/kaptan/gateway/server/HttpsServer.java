package dev.kaptan.gateway.server;

import dev.kaptan.service.http.ExtraListener;
import dev.kaptan.service.http.KeepAlive;
import dev.kaptan.service.http.RequestThreads;
import dev.kaptan.service.http.UnfinishedRequests;

import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.ee11.websocket.server.config.JettyWebSocketServletContainerInitializer;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Server;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;

import javax.net.ssl.SSLContext;

/** Sets up Boot's Jetty: our connector, a virtual thread a request, WebSocket upgrades. */
public final class HttpsServer {

    private HttpsServer() {}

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
        factory.setThreadPool(RequestThreads.unbounded("https"));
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
        var connector = HttpsConnector.create(server, tls, listen);
        if (bridgeAddress != null) {
            ExtraListener.add(connector, bridgeAddress);
        }
        shutdown.of(connector);
        connector.addBean(new UnfinishedRequests(connector, UnfinishedRequests.LONGEST));
        server.setConnectors(new Connector[] {connector});
        server.setErrorHandler(new StatusErrors());
        KeepAlive.of(server);
        for (var context : server.getDescendants(ServletContextHandler.class)) {
            context.getServletHandler().setDecodeAmbiguousURIs(true);
            JettyWebSocketServletContainerInitializer.configure(context, null);
        }
    }
}
