package dev.kaptan.service.http;

import org.eclipse.jetty.util.thread.ThreadPool;
import org.eclipse.jetty.util.thread.VirtualThreadPool;

/** Creates the thread pool of an HTTP server. */
public final class RequestThreadPools {

    private RequestThreadPools() {}

    /**
     * Returns an unbounded pool with one virtual thread per task.
     *
     * <p>Each waiting client occupies a task, so idle clients could exhaust a bounded pool such as
     * Jetty's default of 200.
     *
     * @param name the thread name prefix
     */
    public static ThreadPool unbounded(String name) {
        var threads = new VirtualThreadPool();
        threads.setName(name);
        threads.setMaxConcurrentTasks(0);
        return threads;
    }
}
