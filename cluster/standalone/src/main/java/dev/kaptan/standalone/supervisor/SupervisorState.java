package dev.kaptan.standalone.supervisor;

import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Holds the cluster status that the supervisor knows, and handles the requests of {@link
 * SupervisorClient}.
 */
final class SupervisorState implements ControlServer.Handler {

    private static final int MAX_STEPS = 10_000;

    private final Runnable stop;
    private final List<String> steps = new ArrayList<>();
    private @Nullable List<String> ready;
    private RestartHistory restarts = RestartHistory.NONE;
    private long heartbeats;
    private boolean stopping;

    SupervisorState(Runnable stop) {
        this.stop = stop;
    }

    @Override
    public List<String> handle(List<String> request, Consumer<String> progress)
            throws InterruptedException {
        switch (request.getFirst()) {
            case "status" -> {
                return status();
            }
            case "await" -> {
                return awaitReady(progress);
            }
            case "stop" -> stop.run();
            case "progress" -> addStep(request.get(1));
            case "ready" -> setReady(request.subList(1, request.size()));
            case "heartbeat" -> countHeartbeat();
            default ->
                    throw new UserException(
                            "the supervisor does not support the request " + request.getFirst());
        }
        return List.of();
    }

    private synchronized List<String> status() {
        return List.of(
                Boolean.toString(ready != null),
                Integer.toString(restarts.count()),
                restarts.lastTime(),
                restarts.lastReason(),
                Boolean.toString(stopping));
    }

    synchronized void markStopping() {
        stopping = true;
    }

    /**
     * Streams progress messages until the cluster is ready. Sends them outside the lock, so that a
     * slow client does not block others.
     */
    private List<String> awaitReady(Consumer<String> progress) throws InterruptedException {
        for (int sent = 0; ; sent++) {
            String step;
            synchronized (this) {
                while (sent >= steps.size()) {
                    if (ready != null) {
                        return ready;
                    }
                    wait();
                }
                step = steps.get(sent);
            }
            progress.accept(step);
        }
    }

    private synchronized void addStep(String step) {
        if (steps.size() < MAX_STEPS) {
            steps.add(step);
            notifyAll();
        }
    }

    private synchronized void setReady(List<String> report) {
        ready = report;
        notifyAll();
    }

    private synchronized void countHeartbeat() {
        heartbeats++;
    }

    /** Returns how many heartbeats the current child has sent. */
    synchronized long heartbeats() {
        return heartbeats;
    }

    /** Resets the state after the child exits, and returns whether the child had become ready. */
    synchronized boolean childExited() {
        boolean wasReady = ready != null;
        ready = null;
        heartbeats = 0;
        return wasReady;
    }

    synchronized void countRestart(String reason) {
        restarts =
                new RestartHistory(
                        restarts.count() + 1,
                        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                        reason);
    }
}
