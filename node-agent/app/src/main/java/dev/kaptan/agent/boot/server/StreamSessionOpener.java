package dev.kaptan.agent.boot.server;

import dev.kaptan.agent.remotecommand.ExecChannels;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.StreamSession;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/** Starts commands in containers, or attaches to what runs there. */
record StreamSessionOpener(ContainerResolver targets, ContainerRuntime runtime) {

    /** Returns null after it has told the client why there is no session. */
    @Nullable StreamSession open(ExecRequest request, ExecChannels channels) throws IOException {
        try {
            var target = targets.running(request.namespace(), request.pod(), request.container());
            var id = target.container().id();
            return request.attaches()
                    ? runtime.openAttach(id, request.options())
                    : runtime.openExec(id, request.command(), request.options());
        } catch (ContainerRuntimeException | NoSuchTargetException e) {
            channels.failed(String.valueOf(e.getMessage()));
            return null;
        }
    }
}
