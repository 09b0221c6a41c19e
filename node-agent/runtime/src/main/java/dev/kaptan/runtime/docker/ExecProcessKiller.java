package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException;
import com.github.dockerjava.api.command.InspectExecResponse;


import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Kills the process of a command that took too long, or whose terminal is gone. The engine has no
 * call for it; the agent does it where it sees the host's processes, and leaves the process running
 * where it does not.
 */
final class ExecProcessKiller {

    private static final Logger LOG = LoggerFactory.getLogger(ExecProcessKiller.class);

    /** On a loaded host a command may begin after its time is up. */
    private static final int LOOKS = 100;

    private static final Duration PAUSE = Duration.ofMillis(50);

    private ExecProcessKiller() {}

    static void kill(DockerEngineClient engine, String exec) {
        try {
            var state = begun(engine, exec);
            Long pid = state.getPidLong();
            if (Boolean.TRUE.equals(state.isRunning())
                    && pid != null
                    && belongsTo(pid, String.valueOf(state.getContainerID()))) {
                ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
            }
        } catch (ContainerRuntimeException | com.github.dockerjava.api.exception.DockerException e) {
            LOG.debug("A command that has to end cannot be looked up", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static InspectExecResponse begun(DockerEngineClient engine, String exec)
            throws InterruptedException {
        var state = engine.commands().inspectExecCmd(exec).exec();
        for (int i = 0; i < LOOKS && isYetToBegin(state); i++) {
            Thread.sleep(PAUSE);
            state = engine.commands().inspectExecCmd(exec).exec();
        }
        return state;
    }

    private static boolean isYetToBegin(InspectExecResponse state) {
        Long pid = state.getPidLong();
        return state.getExitCodeLong() == null && (pid == null || pid == 0);
    }

    /** Numbers of processes mean nothing where the agent has a process namespace of its own. */
    private static boolean belongsTo(long pid, String containerId) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/cgroup")).contains(containerId);
        } catch (IOException e) {
            return false;
        }
    }
}
