package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.command.InspectExecResponse;

import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.runtime.ContainerRuntimeException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Kills an exec command that timed out or lost its terminal. Docker has no API for this, so the
 * agent signals the process itself. If the agent cannot see the host's processes, the command keeps
 * running.
 */
final class ExecProcessKiller {

    private static final Logger LOG = LoggerFactory.getLogger(ExecProcessKiller.class);

    /** The limit on polls for the command's process, which may start late on a loaded host. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private ExecProcessKiller() {}

    static void kill(DockerEngineClient engine, String exec) {
        try {
            var state = awaitStart(engine, exec);
            Long pid = state.getPidLong();
            if (Boolean.TRUE.equals(state.isRunning())
                    && pid != null
                    && belongsTo(pid, String.valueOf(state.getContainerID()))) {
                ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
            }
        } catch (ContainerRuntimeException
                | com.github.dockerjava.api.exception.DockerException e) {
            LOG.debug("Failed to inspect a command that must be killed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static InspectExecResponse awaitStart(DockerEngineClient engine, String exec)
            throws InterruptedException {
        var state = engine.commands().inspectExecCmd(exec).exec();
        var deadline = Deadline.in(START_TIMEOUT);
        while (isPending(state) && deadline.pause(POLL_INTERVAL)) {
            state = engine.commands().inspectExecCmd(exec).exec();
        }
        return state;
    }

    private static boolean isPending(InspectExecResponse state) {
        Long pid = state.getPidLong();
        return state.getExitCodeLong() == null && (pid == null || pid == 0);
    }

    /**
     * Returns whether the process is in the container. A host PID may name another process in the
     * agent's PID namespace.
     */
    private static boolean belongsTo(long pid, String containerId) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/cgroup")).contains(containerId);
        } catch (IOException e) {
            return false;
        }
    }
}
