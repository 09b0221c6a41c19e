package dev.kaptan.standalone.platform;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * While open, makes Ctrl-C or SIGTERM print one line of advice. If several notices are open, the
 * newest one is printed.
 */
public final class InterruptNotice implements AutoCloseable {

    private static final Deque<InterruptNotice> OPEN = new ConcurrentLinkedDeque<>();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(InterruptNotice::print));
    }

    private final String advice;

    private InterruptNotice(String advice) {
        this.advice = advice;
    }

    public static InterruptNotice open(String advice) {
        var notice = new InterruptNotice(advice);
        OPEN.push(notice);
        return notice;
    }

    private static void print() {
        var newest = OPEN.peek();
        if (newest != null) {
            System.err.println("kaptan: interrupted; " + newest.advice);
        }
    }

    @Override
    public void close() {
        OPEN.remove(this);
    }
}
