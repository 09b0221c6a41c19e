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

/** Joins the connection of an upgraded client with that to a node. */
final class ClientTunnel {

    private ClientTunnel() {}

    /** Answers the client that it may go on, by the headers that are set, and begins. */
    static void start(
            HttpServletRequest request,
            HttpServletResponse response,
            BackendConnection node,
            InputStream in,
            LongRunningTracker longRunning)
            throws IOException {
        var core = ServletContextRequest.getServletContextRequest(request);
        if (core.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_1_1) {
            throw ApiException.badRequest("only connections of HTTP/1.1 can be upgraded");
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
