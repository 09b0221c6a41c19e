package dev.kaptan.standalone.admin;

import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.standalone.admin.container.ContainerCluster;
import dev.kaptan.standalone.platform.StopSignal;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A cluster in one container (ADR 75). The {@code kaptan} in that container does each command's
 * work.
 *
 * @param engine the address of the engine that runs the container
 */
record ContainerPlace(ClusterHandle cluster, String engine) implements ClusterPlace {

    @Override
    public OptionalInt forward(PendingCommand command) throws IOException, InterruptedException {
        return switch (command.need()) {
            case START, STOP, REMOVE -> OptionalInt.empty();
            case BOOT_SERVICE ->
                    throw unsupported(
                            command, "it starts with the Docker engine until you stop it");
            case EXTERNAL_STORE -> throw unsupported(command, "it cannot use an external etcd");
            case OTHER_HOSTS -> throw unsupported(command, "it cannot have other hosts");
            case OWN_FILES, NODES, DIAGNOSIS, NODE_FILES -> {
                try (var container = open()) {
                    container.requireContainer();
                    yield OptionalInt.of(command.runIn(container));
                }
            }
        };
    }

    private static UserException unsupported(PendingCommand command, String reason) {
        return new UserException(
                "%s does not apply to a cluster in a container: %s"
                        .formatted(command.name(), reason));
    }

    private ContainerCluster open() {
        return new ContainerCluster(cluster, engine);
    }

    @Override
    public int start(StartRequest request) throws IOException, InterruptedException {
        var source = request.source();
        try (var container = open()) {
            if (source == null && container.isRunning() && request.changesOptions()) {
                System.out.println(StartRequest.RESTARTING);
                return restart(request, false);
            }
            int code =
                    container.up(
                            request.flags().resolve(),
                            request.flags().settings().keySet(),
                            () -> source == null ? List.of() : source.forward(container));
            if (code != 0 || !request.foreground()) {
                return code;
            }
            var stop = new StopSignal();
            stop.installShutdownHook();
            try {
                stop.await();
                return container.down(false);
            } finally {
                stop.markStopped();
            }
        }
    }

    @Override
    public int restart(StartRequest request, boolean force)
            throws IOException, InterruptedException {
        var previous = request.requireRestartable();
        request.flags().resolve(); // rejects an invalid value while the cluster still serves
        try (var container = open()) {
            int code = container.down(true);
            return code != 0
                    ? code
                    : request.startOrRevert(
                            () -> ClusterPlace.of(request).start(request),
                            () -> container.up(previous, Set.of(), List::of));
        }
    }

    @Override
    public int stop(boolean keepPods) throws IOException, InterruptedException {
        try (var container = open()) {
            return container.down(keepPods);
        }
    }

    @Override
    public void remove(boolean force) throws IOException, InterruptedException {
        try (var container = open()) {
            try {
                container.remove();
            } catch (ContainerRuntimeException e) {
                if (!force) {
                    throw new IOException(
                            e.getMessage() + ". If that engine is gone, add --force", e);
                }
                System.err.println(
                        "kaptan: the container, volume and network "
                                + container.containerName()
                                + " were not removed: "
                                + e.getMessage());
            }
        }
    }

    @Override
    public String describeState() throws IOException, InterruptedException {
        try (var container = open()) {
            return container.isRunning() ? "running" : "stopped";
        } catch (ContainerRuntimeException engineIsDown) {
            return "stopped";
        }
    }
}
