package dev.kaptan.agent.server;

import dev.kaptan.service.Cleanups;
import dev.kaptan.service.RetryingSocketBinder;
import dev.kaptan.service.http.ConnectionLimits;
import dev.kaptan.service.http.RequestThreadPools;
import dev.kaptan.service.http.SocketAcceptor;
import dev.kaptan.service.http.UnboundConnector;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServlet;

import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.ee11.servlet.ServletHolder;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.component.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.EnumSet;

/**
 * Listens on the kubelet's port from the start, but starts the HTTPS server only for the first
 * connection. Most local clusters never open one, or only for logs.
 */
public final class LazyKubeletServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LazyKubeletServer.class);

    private final KubeletApiSources sources;
    private final HttpServlet status;
    private final Cleanups listeners = new Cleanups();
    private @Nullable ServerConnector connector;
    private boolean closed;

    private LazyKubeletServer(KubeletApiSources sources, HttpServlet status) {
        this.sources = sources;
        this.status = status;
    }

    /**
     * Binds the addresses of the kubelet API.
     *
     * @param status serves {@code /healthz} and {@code /metrics}
     * @throws IOException if the port is in use
     */
    public static LazyKubeletServer listen(KubeletApiSources sources, HttpServlet status)
            throws IOException {
        var server = new LazyKubeletServer(sources, status);
        var properties = sources.properties;
        var primary =
                new InetSocketAddress(KubeletPort.address(properties), properties.listenPort());
        try {
            server.listeners.add(SocketAcceptor.open(primary, server::connector)::close);
        } catch (IOException e) {
            throw new IOException(
                    "cannot listen on %s: %s".formatted(properties.listen(), e.getMessage()), e);
        }
        var bridge = KubeletPort.bridgeAddress(properties);
        if (bridge != null) {
            server.listeners.add(
                    RetryingSocketBinder.start(
                                    new InetSocketAddress(bridge, properties.listenPort()),
                                    address -> SocketAcceptor.open(address, server::connector))
                            ::close);
        }
        return server;
    }

    private synchronized ServerConnector connector() {
        if (closed) {
            throw new IllegalStateException("the agent has stopped");
        }
        if (connector == null) {
            try {
                connector = start();
            } catch (RuntimeException e) {
                LOG.error("The kubelet API did not start", e);
                throw e;
            }
        }
        return connector;
    }

    private ServerConnector start() {
        var server = new Server(RequestThreadPools.unbounded("http"));
        var unbound = new UnboundConnector(server, KubeletPort.protocols(sources.properties.tls()));
        server.addConnector(unbound);
        ConnectionLimits.install(server);
        var context = new ServletContextHandler();
        context.addFilter(sources.authFilter(), "/*", EnumSet.of(DispatcherType.REQUEST));
        var api = new ServletHolder(new KubeletServlet(sources));
        KubeletServlet.PATHS.forEach(path -> context.addServlet(api, path));
        context.addServlet(status, "/");
        server.setHandler(context);
        LifeCycle.start(server);
        return unbound;
    }

    @Override
    public synchronized void close() {
        closed = true;
        listeners.close();
        if (connector != null) {
            LifeCycle.stop(connector.getServer());
        }
    }
}
