package dev.kaptan.standalone.snapshot.volumes;

import dev.kaptan.agent.copy.ContainerPauser;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.supervisor.PodContainers;

import java.io.IOException;
import java.nio.file.Files;

/** The {@link ContainerPauser} of all nodes of this host, whose number may change. */
public record PodPauser(DataDirectoryLayout layout) {

    /** Something that goes on in the background until it is closed. */
    public interface Activity extends AutoCloseable {
        @Override
        void close() throws IOException;
    }

    ContainerPauser current() throws IOException {
        var nodes =
                DataDirectoryLayout.children(layout.nodeDirectories()).stream()
                        .sorted()
                        .map(layout.nodeDirectories()::resolve)
                        .filter(Files::isDirectory)
                        .toList();
        return new ContainerPauser(nodes, new PodContainers(layout));
    }

    /** Resumes the containers of the lease, regardless of its holder. */
    public void resume() throws IOException {
        current().resume();
    }

    /** Resumes the containers now, and from now on whenever their lease expires. */
    public Activity enforceExpiry() throws IOException {
        resume();
        return ContainerPauser.repeat("expire-pause", () -> current().resumeIfExpired())::close;
    }
}
