package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Containerd.ContainerEvent;
import dev.kaptan.cri.api.Containerd.Envelope;
import dev.kaptan.cri.api.Cri.ContainerEventResponse;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.Subscription;
import com.google.protobuf.InvalidProtocolBufferException;


import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Events as hints to look again, from whichever source the engine has: containerd's own stream, the
 * CRI's, or a clock. Events of other nodes on the engine come along: looking is cheap.
 */
final class CriEventWatcher implements Subscription, Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(CriEventWatcher.class);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final CriClient engine;
    private final ExitStatusPoller ends;
    private final Consumer<String> listener;
    private final Context.CancellableContext subscription = Context.ROOT.withCancellation();
    private final Thread thread;
    private volatile boolean closed;

    private CriEventWatcher(CriClient engine, ExitStatusPoller ends, Consumer<String> listener) {
        this.engine = engine;
        this.ends = ends;
        this.listener = listener;
        this.thread = Thread.ofVirtual().name("container-events").unstarted(this);
    }

    static CriEventWatcher follow(CriClient engine, ExitStatusPoller ends, Consumer<String> listener) {
        var events = new CriEventWatcher(engine, ends, listener);
        events.thread.start();
        return events;
    }

    @Override
    public void run() {
        while (!closed) {
            try {
                subscription.run(this::follow);
            } catch (ContainerRuntimeException | StatusRuntimeException e) {
                LOG.debug("No events from the engine, next try in {}", PAUSE, e);
            }
            pause();
        }
    }

    /** What happened while there was no connection is unknown, hence the empty hints. */
    private void follow() {
        engine.ping();
        boolean served =
                isServed(() -> engine.containerdEvents().forEachRemaining(this::deliver))
                        || isServed(() -> engine.criEvents().forEachRemaining(this::deliver));
        if (!served) {
            hint("");
        }
    }

    private boolean isServed(Runnable source) {
        try {
            hint("");
            source.run();
            return true;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return false;
            }
            throw e;
        }
    }

    private void deliver(ContainerEventResponse event) {
        hint(event.getContainerId());
    }

    private void deliver(Envelope envelope) {
        try {
            var event = ContainerEvent.parseFrom(envelope.getEvent().getValue());
            boolean exit = envelope.getTopic().equals("/tasks/exit");
            if (!exit) {
                hint(event.getContainerId());
            } else if (event.getProcessId().toStringUtf8().equals(event.getContainerId())) {
                ends.await(event.getContainerId());
                hint(event.getContainerId());
            }
        } catch (InvalidProtocolBufferException e) {
            LOG.debug("The event {} is unreadable", envelope.getTopic(), e);
            hint("");
        }
    }

    private void hint(String id) {
        if (closed) {
            return;
        }
        try {
            listener.accept(id);
        } catch (RuntimeException e) {
            LOG.error("A listener to container events failed", e);
        }
    }

    private void pause() {
        if (!closed) {
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // closing: the loop ends
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        subscription.cancel(null);
        thread.interrupt();
        if (Thread.currentThread() != thread) {
            joinQuietly();
        }
    }

    private void joinQuietly() {
        try {
            thread.join(Duration.ofSeconds(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
