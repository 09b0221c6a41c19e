package dev.kaptan.standalone.admin.container;

import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.runtime.docker.OuterEngine;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.engine.DockerEndpointFinder;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/** Decides whether a cluster runs in a container, and on which engine. */
public record OuterEngineSelector(ClusterHandle cluster) {

    /**
     * Returns the engine's address, or null if the cluster runs on this host.
     *
     * @param requested the value of {@code --engine}, or null
     * @throws UserException if an existing cluster runs elsewhere than requested
     */
    public @Nullable String select(@Nullable String requested) {
        if (NodeContainerEnvironment.isPresent()) {
            return null;
        }
        boolean forced = ClusterMetadata.CONTAINER.equals(requested);
        var current = cluster.outerEngine();
        if (current != null) {
            require(
                    requested == null || forced || requested.equals(current),
                    "runs in a container");
            return current;
        }
        if (cluster.exists() || cluster.layout().storeBytes() > 0) {
            require(!forced, "runs on this host");
            return null;
        }
        boolean named = requested != null && requested.contains("://");
        if (requested != null && !forced && !named) {
            return null;
        }
        var selected = named ? requested : DockerEndpointFinder.current().find();
        var address = Objects.requireNonNullElse(selected, DockerSettings.DEFAULT_HOST);
        if (!address.matches("unix://.*|tcp://(localhost|127\\.0\\.0\\.1):.*")) {
            if (forced) {
                throw new UserException(
                        "--engine container publishes ports on the engine's machine, so it needs a"
                                + " Unix socket or a local port, not "
                                + address);
            }
            return null;
        }
        return forced
                        || !Platform.current().isContainerHost()
                        || isOutOfReach(address, selected != null && !named)
                ? address
                : null;
    }

    private void require(boolean condition, String state) {
        if (!condition) {
            throw new UserException(
                    "this cluster %s: omit --engine, or start over with %s"
                            .formatted(state, cluster.command("reset")));
        }
    }

    /**
     * Returns whether the engine's networks are in a VM or in a user namespace, where this host's
     * processes cannot reach them, or whether it cannot mount their files.
     *
     * @param required whether to fail if the engine does not respond. A context usually names a
     *     stopped VM then, with which a cluster on this host would never work
     */
    private static boolean isOutOfReach(String address, boolean required) {
        if (new NodeEngine.Docker(address).isMissing()) {
            return false;
        }
        try (var engine = new OuterEngine(address)) {
            var host = engine.host();
            return host.rootless() || host.snap() || !isThisHost(host);
        } catch (ContainerRuntimeException e) {
            if (required) {
                throw e;
            }
            return false;
        }
    }

    /** WSL 2 has the kernel of Docker Desktop, but neither its network nor its files. */
    static boolean isThisHost(OuterEngine.Host engine) {
        return engine.kernelVersion().equals(System.getProperty("os.version"))
                && engine.name().equals(Platform.current().kernelHostName())
                && !engine.system().contains("Desktop");
    }
}
