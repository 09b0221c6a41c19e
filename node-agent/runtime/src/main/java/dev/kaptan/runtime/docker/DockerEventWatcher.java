package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;

import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.RuntimeEventSubscription;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.runtime.http.EngineHttpException;
import dev.kaptan.runtime.http.EngineStream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Notifies a listener of Docker events for this node's containers, so that it can relist them. */
final class DockerEventWatcher implements RuntimeEventSubscription, Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(DockerEventWatcher.class);

    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(250);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(5);

    /**
     * The Docker events that signal a container state change. Others, such as exec events, are
     * filtered out.
     */
    private static final List<String> EVENT_TYPES =
            List.of("create", "start", "die", "oom", "pause", "unpause", "destroy");

    private final DockerEngineClient engine;
    private final String target;
    private final Consumer<String> listener;
    private final AtomicReference<@Nullable EngineStream> open = new AtomicReference<>();
    private final Thread thread;
    private volatile boolean closed;

    private DockerEventWatcher(DockerEngineClient engine, String node, Consumer<String> listener) {
        this.engine = engine;
        this.target = target(engine, node);
        this.listener = listener;
        this.thread = Thread.ofVirtual().name("container-events").unstarted(this);
    }

    static DockerEventWatcher follow(
            DockerEngineClient engine, String node, Consumer<String> listener) {
        var events = new DockerEventWatcher(engine, node, listener);
        events.thread.start();
        return events;
    }

    private static String target(DockerEngineClient engine, String node) {
        var filters =
                Map.of(
                        "type", List.of("container"),
                        "label", List.of(RuntimeLabels.NODE + "=" + node),
                        "event", EVENT_TYPES);
        try {
            String json = engine.json().writeValueAsString(filters);
            return "/events?filters=" + URLEncoder.encode(json, StandardCharsets.UTF_8);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("failed to serialize strings as JSON", e);
        }
    }

    @Override
    public void run() {
        Duration pause = INITIAL_BACKOFF;
        while (!closed) {
            try {
                connect();
                pause = INITIAL_BACKOFF;
                deliver();
            } catch (ContainerRuntimeException | EngineHttpException | IOException e) {
                if (!closed) {
                    LOG.debug("No events from the engine, retrying in {}", pause, e);
                    pause(pause);
                    pause = Backoff.doubled(pause, MAX_BACKOFF);
                }
            } finally {
                disconnect();
            }
        }
    }

    /**
     * Opens the event stream, then notifies the listener with an empty ID, so that it relists and
     * catches up on missed events.
     */
    private void connect() {
        open.set(engine.http().stream("GET", target));
        if (closed) {
            disconnect();
        }
        notifyListener("");
    }

    private void deliver() throws IOException {
        EngineStream stream = open.get();
        if (stream == null) {
            return;
        }
        MappingIterator<JsonNode> events =
                engine.json().readerFor(JsonNode.class).readValues(stream.in());
        while (events.hasNextValue()) {
            notifyListener(events.nextValue().path("id").asText());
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

    private static void pause(Duration pause) {
        try {
            Thread.sleep(pause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // closing: the loop ends
        }
    }

    private void disconnect() {
        EngineStream stream = open.getAndSet(null);
        if (stream != null) {
            stream.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        disconnect();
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
