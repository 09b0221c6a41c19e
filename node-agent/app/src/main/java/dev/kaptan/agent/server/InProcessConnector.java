package dev.kaptan.agent.server;

import dev.kaptan.service.inprocess.InProcessEndpoint;

import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Server;

/**
 * Serves connections in memory, which only code in this process can open. Jetty's {@code
 * MemoryConnector} allocates a buffer for each write, and passes each through a further thread.
 */
final class InProcessConnector extends AbstractConnector {

    InProcessConnector(Server server, ConnectionFactory protocol) {
        super(server, null, null, null, 0, protocol);
        setIdleTimeout(0);
    }

    InProcessEndpoint.Connection connect() {
        var endPoint = new PipeEndPoint(getScheduler(), getExecutor(), this::onEndPointClosed);
        var connection = getDefaultConnectionFactory().newConnection(this, endPoint);
        endPoint.setConnection(connection);
        endPoint.onOpen();
        onEndPointOpened(endPoint);
        connection.onOpen();
        return endPoint.client();
    }

    @Override
    protected void doStop() throws Exception {
        getConnectedEndPoints().forEach(EndPoint::close);
        super.doStop();
    }

    @Override
    protected void accept(int acceptor) {
        throw new UnsupportedOperationException("this connector has no acceptor");
    }

    @Override
    public Object getTransport() {
        return this;
    }
}
