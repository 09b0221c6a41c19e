package dev.kaptan.standalone.admin;

import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.admin.container.ContainerCluster;
import dev.kaptan.standalone.admin.container.OuterEngineSelector;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/**
 * Where a cluster runs: on this host, in an ordinary user's namespaces, or in a container. The
 * methods print their progress, and those that return a number return the command's exit code.
 */
public sealed interface ClusterPlace permits HostPlace, ContainerPlace {

    /** A parsed command line that has not run yet. */
    interface PendingCommand {
        String name();

        ClusterAccess.Need need();

        /** Returns the whole command line, without the program. */
        List<String> arguments();

        /** Returns the engine that a start asks for, by its flag or its clone's file; else null. */
        @Nullable String engine() throws IOException;

        /** Runs it in a container, and copies the files that it names in or out. */
        int runIn(ContainerCluster container) throws IOException, InterruptedException;
    }

    /** Returns the place of a cluster; this host for one that does not exist yet. */
    static ClusterPlace of(ClusterHandle cluster) {
        var engine = cluster.outerEngine();
        return engine == null ? HostPlace.of(cluster) : new ContainerPlace(cluster, engine);
    }

    /**
     * Returns the place for a start, which a new cluster gets from its engine.
     *
     * @throws UserException if an existing cluster runs elsewhere than requested
     */
    static ClusterPlace of(StartRequest request) throws IOException {
        var cluster = request.cluster();
        var engine = new OuterEngineSelector(cluster).select(request.engine());
        return engine == null ? HostPlace.of(cluster) : new ContainerPlace(cluster, engine);
    }

    /**
     * Runs a command in this place if this process lacks what it needs. It may replace this
     * process.
     *
     * @return empty if the command must run in this process
     * @throws UserException if the command does not apply to a cluster in this place
     */
    OptionalInt forward(PendingCommand command) throws IOException, InterruptedException;

    /** Creates or starts the cluster, or applies changed options to a running one. */
    int start(StartRequest request) throws IOException, InterruptedException;

    /**
     * Stops and starts the cluster while its Pods keep running. If the new options are rejected, it
     * starts with the previous ones.
     *
     * @param force whether to ignore the store's quorum and the versions of other nodes
     */
    int restart(StartRequest request, boolean force) throws IOException, InterruptedException;

    int stop(boolean keepPods) throws IOException, InterruptedException;

    /**
     * Removes the containers and the network of a stopped cluster, but not its data directory.
     *
     * @param force whether to go on if an engine is gone
     */
    void remove(boolean force) throws IOException, InterruptedException;

    /** Returns one word, such as {@code running}. */
    String describeState() throws IOException, InterruptedException;
}
