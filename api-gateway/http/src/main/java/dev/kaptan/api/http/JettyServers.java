package dev.kaptan.api.http;

import dev.kaptan.service.concurrent.BlockingIoThreads;
import dev.kaptan.service.http.RequestThreadPools;

import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.Invocable;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.eclipse.jetty.util.thread.ThreadPool;
import org.jspecify.annotations.Nullable;

/** Creates Jetty servers, which pass each request to a bean of its connector. */
final class JettyServers {

    /** Each waiting client occupies a thread, so idle clients would exhaust a small pool. */
    private static final int MAX_THREADS = 10_000;

    private static final int MIN_THREADS = 2;
    private static final int THREAD_IDLE_MILLIS = 2000;

    private static @Nullable Server shared;

    /** Handles the requests of the connector whose bean it is. */
    interface ConnectorHandler {
        void handle(Request request, Response response, Callback done);
    }

    private JettyServers() {}

    /** Returns a new server, on whose threads handlers may block. */
    static Server create() {
        boolean virtual = BlockingIoThreads.builder() instanceof Thread.Builder.OfVirtual;
        return create(
                virtual ? RequestThreadPools.unbounded("https") : daemons(),
                Invocable.InvocationType.BLOCKING);
    }

    /**
     * Returns the JVM's running server for plain ports, so that a further cluster only adds a
     * connector.
     */
    static synchronized Server shared() {
        if (shared == null) {
            var server = create(daemons(), Invocable.InvocationType.NON_BLOCKING);
            LifeCycle.start(server);
            shared = server;
        }
        return shared;
    }

    private static ThreadPool daemons() {
        var threads = new QueuedThreadPool(MAX_THREADS, MIN_THREADS, THREAD_IDLE_MILLIS);
        threads.setName("kaptan-http");
        threads.setDaemon(true);
        threads.setReservedThreads(0);
        return threads;
    }

    private static Server create(ThreadPool threads, Invocable.InvocationType invocation) {
        var server =
                new Server(
                        threads, new ScheduledExecutorScheduler("kaptan-http-timers", true), null);
        server.setErrorHandler(new StatusErrorHandler());
        server.setHandler(
                new Handler.Abstract(invocation) {
                    @Override
                    public boolean handle(Request request, Response response, Callback done) {
                        request.getConnectionMetaData()
                                .getConnector()
                                .getBean(ConnectorHandler.class)
                                .handle(request, response, done);
                        return true;
                    }
                });
        return server;
    }
}
