package dev.kaptan.agent.server;

import dev.kaptan.service.http.RequestThreadPools;
import dev.kaptan.service.inprocess.InProcessEndpoint;

import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.component.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Serves the kubelet API to an API server in this process, which has authorized each request. It
 * has no port, and starts with its first connection.
 */
public final class InProcessKubeletServer implements AutoCloseable {

    private final KubeletApiSources sources;
    private @Nullable InProcessConnector connector;
    private boolean closed;

    public InProcessKubeletServer(KubeletApiSources sources) {
        this.sources = sources;
    }

    /**
     * @throws IllegalStateException if the agent has stopped
     */
    public synchronized InProcessEndpoint.Connection connect() {
        if (closed) {
            throw new IllegalStateException("the agent has stopped");
        }
        if (connector == null) {
            connector = start();
        }
        return connector.connect();
    }

    private InProcessConnector start() {
        var server = new Server(RequestThreadPools.unbounded("streams"));
        var started = new InProcessConnector(server, new HttpConnectionFactory(KubeletPort.http()));
        server.addConnector(started);
        var context = new ServletContextHandler();
        context.addServlet(new KubeletServlet(sources), "/*");
        server.setHandler(context);
        LifeCycle.start(server);
        return started;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (connector != null) {
            LifeCycle.stop(connector.getServer());
        }
    }
}
