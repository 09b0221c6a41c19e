package dev.kaptan.agent.boot;

import dev.kaptan.agent.remote.Channels;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.RuntimeFailure;
import dev.kaptan.runtime.StreamSession;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/** Starts commands in containers, or attaches to what runs there. */
record Commands(TargetContainers targets, ContainerRuntime runtime) {

    /** Returns null after it has told the client why there is no session. */
    @Nullable StreamSession open(StreamRequest request, Channels channels) throws IOException {
        try {
            var target = targets.running(request.namespace(), request.pod(), request.container());
            var id = target.container().id();
            return request.attaches()
                    ? runtime.openAttach(id, request.options())
                    : runtime.openExec(id, request.command(), request.options());
        } catch (RuntimeFailure | NoSuchTargetException e) {
            channels.failed(String.valueOf(e.getMessage()));
            return null;
        }
    }
}
