package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.LongRunningTracker;
import dev.kaptan.api.http.JettyExchange;
import dev.kaptan.service.httpclient.Http1Response;
import dev.kaptan.service.proxy.TunnelConnection;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Connects an upgraded client connection to a node connection. */
final class ClientTunnel {

    private ClientTunnel() {}

    /**
     * Sends 101 Switching Protocols with the headers that are already set, and starts the tunnel.
     */
    static void start(
            Exchange exchange,
            BackendConnection node,
            InputStream in,
            LongRunningTracker longRunning)
            throws IOException {
        var request = JettyExchange.http1Request(exchange);
        var running = longRunning.begin(exchange.context().info());
        exchange.setStatus(Http1Response.SWITCHING_PROTOCOLS);
        exchange.setHeader("Connection", "Upgrade");
        TunnelConnection.begin(
                request,
                new TunnelConnection.Backend() {
                    @Override
                    public InputStream in() {
                        return in;
                    }

                    @Override
                    public OutputStream out() throws IOException {
                        return node.out();
                    }

                    @Override
                    public void end() {
                        node.close();
                        running.end();
                    }
                });
        exchange.out().flush();
    }
}
