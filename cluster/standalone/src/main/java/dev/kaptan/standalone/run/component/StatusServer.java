package dev.kaptan.standalone.run.component;

import dev.kaptan.service.http.CloseAllOnStopConnector;
import dev.kaptan.service.http.ConnectionLimits;
import dev.kaptan.service.http.RequestThreadPools;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServlet;

import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.component.LifeCycle;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.EnumSet;

/** Serves {@code /healthz} and {@code /metrics} on a port of their own. */
final class StatusServer implements AutoCloseable {

    private final Server server = new Server(RequestThreadPools.unbounded("http"));

    StatusServer(InetSocketAddress address, HttpServlet status, Filter authorization)
            throws IOException {
        var http = new HttpConfiguration();
        http.setSendServerVersion(false);
        var connector = new CloseAllOnStopConnector(server, new HttpConnectionFactory(http));
        connector.setHost(address.getHostString());
        connector.setPort(address.getPort());
        server.addConnector(connector);
        ConnectionLimits.install(server);
        var context = new ServletContextHandler();
        context.addFilter(authorization, "/*", EnumSet.of(DispatcherType.REQUEST));
        context.addServlet(status, "/");
        server.setHandler(context);
        connector.open();
        LifeCycle.start(server);
    }

    @Override
    public void close() {
        LifeCycle.stop(server);
    }
}
