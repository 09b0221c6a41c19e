package dev.kaptan.runtime.cri;

import com.google.protobuf.InvalidProtocolBufferException;

import dev.kaptan.cri.api.Containerd.ContainerEvent;
import dev.kaptan.cri.api.Containerd.Envelope;
import dev.kaptan.cri.api.Cri.ContainerEventResponse;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.RuntimeEventSubscription;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * Notifies a listener when sandboxes or containers may have changed. It uses containerd's event
 * stream if available, then the CRI's, and otherwise a timer. Events for other nodes that share the
 * engine are not filtered out, because a relist is cheap.
 */
final class CriEventWatcher implements RuntimeEventSubscription, Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(CriEventWatcher.class);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final CriClient criClient;
    private final ExitStatusPoller exitPoller;
    private final Consumer<String> listener;
    private final Context.CancellableContext subscription = Context.ROOT.withCancellation();
    private final Thread thread;
    private volatile boolean closed;

    private CriEventWatcher(
            CriClient criClient, ExitStatusPoller exitPoller, Consumer<String> listener) {
        this.criClient = criClient;
        this.exitPoller = exitPoller;
        this.listener = listener;
        this.thread = Thread.ofVirtual().name("container-events").unstarted(this);
    }

    static CriEventWatcher follow(
            CriClient criClient, ExitStatusPoller exitPoller, Consumer<String> listener) {
        var events = new CriEventWatcher(criClient, exitPoller, listener);
        events.thread.start();
        return events;
    }

    @Override
    public void run() {
        while (!closed) {
            try {
                subscription.run(this::follow);
            } catch (ContainerRuntimeException | StatusRuntimeException e) {
                LOG.debug("No events from the engine, retrying in {}", RETRY_DELAY, e);
            }
            pause();
        }
    }

    /**
     * Follows the first event stream that the engine supports. If there is none, notifies the
     * listener with an empty ID to force a relist.
     */
    private void follow() {
        criClient.ping();
        boolean served =
                isServed(() -> criClient.containerdEvents().forEachRemaining(this::deliver))
                        || isServed(() -> criClient.criEvents().forEachRemaining(this::deliver));
        if (!served) {
            notifyListener("");
        }
    }

    private boolean isServed(Runnable source) {
        try {
            notifyListener("");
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
        notifyListener(event.getContainerId());
    }

    private void deliver(Envelope envelope) {
        try {
            var event = ContainerEvent.parseFrom(envelope.getEvent().getValue());
            boolean exit = envelope.getTopic().equals("/tasks/exit");
            if (!exit) {
                notifyListener(event.getContainerId());
            } else if (event.getProcessId().toStringUtf8().equals(event.getContainerId())) {
                // On a thread of its own, so that one slow exit does not delay the events after it.
                Thread.ofVirtual()
                        .name("container-exit")
                        .start(() -> {
                            exitPoller.await(event.getContainerId());
                            notifyListener(event.getContainerId());
                        });
            }
        } catch (InvalidProtocolBufferException e) {
            LOG.debug("The event {} is unreadable", envelope.getTopic(), e);
            notifyListener("");
        }
    }

    private void notifyListener(String id) {
        if (closed) {
            return;
        }
        try {
            listener.accept(id);
        } catch (RuntimeException e) {
            LOG.error("A container event listener failed", e);
        }
    }

    private void pause() {
        if (!closed) {
            try {
                Thread.sleep(RETRY_DELAY);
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
