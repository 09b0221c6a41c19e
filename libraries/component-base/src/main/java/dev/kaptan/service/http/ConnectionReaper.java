package dev.kaptan.service.http;

import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.component.AbstractLifeCycle;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** Base class for tasks that periodically scan a server's connections until the server stops. */
public abstract class ConnectionReaper extends AbstractLifeCycle {

    private final ServerConnector connector;
    private final Duration scanInterval;
    private volatile Scheduler.@Nullable Task next;

    protected ConnectionReaper(ServerConnector connector, Duration scanInterval) {
        this.connector = connector;
        this.scanInterval = scanInterval;
    }

    /** Closes the connections that should be dropped. An exception aborts only the current scan. */
    protected abstract void scan();

    protected final ServerConnector connector() {
        return connector;
    }

    @Override
    protected final void doStart() {
        scheduleScan();
    }

    private void scheduleScan() {
        next =
                connector
                        .getScheduler()
                        .schedule(this::submitScan, scanInterval.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void submitScan() {
        try {
            connector.getExecutor().execute(this::scanAndReschedule);
        } catch (RejectedExecutionException e) {
            reschedule(); // the server is overloaded, which is when scans matter most
        }
    }

    private void scanAndReschedule() {
        try {
            scan();
        } finally {
            reschedule();
        }
    }

    private void reschedule() {
        if (isRunning()) {
            scheduleScan();
        }
    }

    @Override
    protected final void doStop() {
        var scheduled = next;
        if (scheduled != null) {
            scheduled.cancel();
        }
    }
}
