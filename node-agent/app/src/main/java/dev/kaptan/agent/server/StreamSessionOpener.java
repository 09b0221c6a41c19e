package dev.kaptan.agent.server;

import dev.kaptan.agent.lookup.PodOrContainerLookupException;
import dev.kaptan.agent.remotecommand.ExecChannels;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.StreamOptions;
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
                    ? runtime.openAttach(id, attachOptions(request.options(), target.spec()))
                    : runtime.openExec(id, request.command(), request.options());
        } catch (ContainerRuntimeException | PodOrContainerLookupException e) {
            channels.sendFailure(String.valueOf(e.getMessage()));
            return null;
        }
    }

    /**
     * Replaces the client's TTY setting with the container's, as the kubelet does, because a
     * running process cannot change it. After the error, {@code kubectl run -it} without a terminal
     * prints the container's log.
     */
    private static StreamOptions attachOptions(StreamOptions requested, PodContainer container) {
        boolean tty = Boolean.TRUE.equals(container.spec().getTty());
        if (tty && requested.stderr()) {
            throw PodOrContainerLookupException.badRequest("tty and stderr cannot both be true");
        }
        return new StreamOptions(requested.stdin(), requested.stdout(), requested.stderr(), tty);
    }
}
