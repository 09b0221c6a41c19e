package dev.kaptan.standalone.supervisor;

import dev.kaptan.runtime.ContainerFreezer;
import dev.kaptan.runtime.docker.DockerFreezer;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future.State;

/** Lists and pauses the containers of a cluster's Pods. An engine that is stopped runs none. */
public record PodContainers(DataDirectoryLayout layout) implements ContainerFreezer {

    /** Returns the IDs of the Pods' containers that run and are not paused. */
    public Set<String> running(Collection<String> podUids) throws IOException {
        return State.RUNNING.in(states(podUids));
    }

    /** Resumes the Pods' paused containers, if their engine is reachable. */
    void resumeAll(Collection<String> podUids) {
        try {
            setPaused(State.PAUSED.in(states(podUids)), false);
        } catch (IOException unreachable) {
            // The cluster must still resume or stop if its engine is gone.
        }
    }

    @Override
    public Map<String, State> states(Collection<String> podUids) throws IOException {
        try {
            return podUids.isEmpty() ? Map.of() : engine().states(podUids);
        } catch (EngineStoppedException stopped) {
            return Map.of();
        }
    }

    @Override
    public boolean setPaused(Collection<String> containers, boolean paused) {
        return containers.isEmpty() || engine().setPaused(containers, paused);
    }

    private ContainerFreezer engine() {
        var metadata = ClusterMetadata.read(layout.directory());
        if (metadata.isSimulated()) {
            return NONE;
        }
        var dockerHost = metadata.dockerHost();
        if (dockerHost != null) {
            return new DockerFreezer(dockerHost);
        }
        return EmbeddedEngine.isSetUp(layout.engine())
                ? EmbeddedEngine.freezer(layout.engine())
                : NONE;
    }
}
