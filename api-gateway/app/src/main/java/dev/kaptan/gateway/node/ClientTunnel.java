package dev.kaptan.gateway.node;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.LongRunningTracker;
import dev.kaptan.gateway.http.RequestContext;
import dev.kaptan.service.proxy.TunnelConnection;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.ee11.servlet.ServletContextRequest;
import org.eclipse.jetty.http.HttpVersion;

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
            HttpServletRequest request,
            HttpServletResponse response,
            BackendConnection node,
            InputStream in,
            LongRunningTracker longRunning)
            throws IOException {
        var core = ServletContextRequest.getServletContextRequest(request);
        if (core.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_1_1) {
            throw ApiException.badRequest("only HTTP/1.1 connections can be upgraded");
        }
        var running = longRunning.begin(RequestContext.of(request).info());
        response.setStatus(HttpServletResponse.SC_SWITCHING_PROTOCOLS);
        response.setHeader("Connection", "Upgrade");
        TunnelConnection.begin(
                core,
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
        response.flushBuffer();
    }
}
