package dev.kaptan.agent.server;

import dev.kaptan.agent.lookup.PodOrContainerLookupException;
import dev.kaptan.agent.remotecommand.ExecChannels;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.StreamSession;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/** Opens exec and attach sessions in containers. */
record StreamSessionOpener(ContainerResolver targets, ContainerRuntime runtime) {

    /** Returns the session, or null after sending the error to the client. */
    @Nullable StreamSession open(ExecRequest request, ExecChannels channels) throws IOException {
        try {
            var target = targets.running(request.namespace(), request.pod(), request.container());
            var id = target.container().id();
            return request.isAttach()
                    ? runtime.openAttach(id, request.options())
                    : runtime.openExec(id, request.command(), request.options());
        } catch (ContainerRuntimeException | PodOrContainerLookupException e) {
            channels.sendFailure(String.valueOf(e.getMessage()));
            return null;
        }
    }
}
