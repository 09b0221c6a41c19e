package dev.kaptan.service.http;

import org.eclipse.jetty.util.thread.ThreadPool;
import org.eclipse.jetty.util.thread.VirtualThreadPool;

/** The threads of an HTTP server. */
public final class RequestThreadPools {

    private RequestThreadPools() {}

    /**
     * A virtual thread for each task, however many there are.
     *
     * <p>Any bound, Jetty's default of 200 among them, is a number of silent clients that stop the
     * server: a thread that waits for a client is a task too.
     *
     * @param name prefix of the threads' names
     */
    public static ThreadPool unbounded(String name) {
        var threads = new VirtualThreadPool();
        threads.setName(name);
        threads.setMaxConcurrentTasks(0);
        return threads;
    }
}
