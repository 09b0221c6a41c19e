package dev.kaptan.agent.worker;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.LogOptions;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads a container's termination message from its terminationMessagePath file or the end of its
 * log.
 */
public final class TerminationMessageReader {
    private static final int MAX_LOG_BYTES = 2048;
    private static final long MAX_LOG_LINES = 80;

    private final ContainerRuntime runtime;
    private final PodHost host;

    public TerminationMessageReader(ContainerRuntime runtime, PodHost host) {
        this.runtime = runtime;
        this.host = host;
    }

    /**
     * Returns the termination messages of the exited containers, by container ID.
     *
     * @param known the messages from an earlier call, which are not read again
     */
    Map<String, String> of(ObservedPod observed, Map<String, String> known) {
        var messages = new HashMap<String, String>();
        for (var container : observed.containers()) {
            if (ObservedPod.exit(container) != null) {
                var old = known.get(container.id());
                messages.put(container.id(), old == null ? read(container) : old);
            }
        }
        return messages;
    }

    private String read(Container container) {
        var written = host.terminationMessage(container);
        var exit = ObservedPod.exit(container);
        boolean fallsBack =
                "FallbackToLogsOnError"
                        .equals(container.labels().get(ContainerLabels.TERMINATION_MESSAGE_POLICY));
        return written.isEmpty() && fallsBack && exit != null && exit.exitCode() != 0
                ? fromLog(container)
                : written;
    }

    private String fromLog(Container container) {
        var log = new ByteArrayOutputStream();
        try {
            runtime.readLogs(
                    container.id(),
                    new LogOptions(false, false, null, MAX_LOG_LINES, null),
                    (bytes, stream) -> log.write(bytes));
        } catch (ContainerRuntimeException e) {
            return "";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        int length = Math.min(log.size(), MAX_LOG_BYTES);
        return new String(log.toByteArray(), log.size() - length, length, StandardCharsets.UTF_8);
    }
}
