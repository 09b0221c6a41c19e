package dev.kaptan.cli.command.checks;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.linux.Enclosure;
import dev.kaptan.rehearsal.cluster.RealPods;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.run.EnclosedCommand;
import dev.kaptan.standalone.run.EnclosedNode;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The options with which a rehearsal runs containers. */
final class RealPodOptions {

    /** What real Pods are denied by default. */
    enum Permission {
        EGRESS,
        HOST
    }

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            description =
                    "simulated, or embedded to run the images of both versions, which needs Linux"
                            + " and root (default ${DEFAULT-VALUE})")
    private String engine = ClusterMetadata.SIMULATED;

    @Option(
            names = "--allow",
            paramLabel = "WHAT",
            split = ",",
            description =
                    "Give real Pods egress to other hosts, or host paths, privileges and the node's"
                            + " namespaces: egress, host")
    private List<Permission> allowed = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description =
                    "How long real Pods may make no progress before they are judged (default 1m)")
    private @Nullable String timeout;

    /**
     * Returns whether the command must run again in an enclosure.
     *
     * @throws UserException if the options do not fit together
     */
    boolean needsEnclosure() {
        if (engine.equals(ClusterMetadata.SIMULATED)) {
            if (!allowed.isEmpty() || timeout != null) {
                throw new UserException("--allow and --timeout need --engine embedded");
            }
            return false;
        }
        if (!engine.equals(ClusterMetadata.EMBEDDED)) {
            throw new UserException("--engine must be simulated or embedded, not " + engine);
        }
        if (progressTimeout().isZero()) {
            throw new UserException("--timeout must be more than 0");
        }
        return !Enclosure.isEntered();
    }

    private Duration progressTimeout() {
        return GoDuration.parseNonNegative(Objects.requireNonNullElse(timeout, "1m"));
    }

    EnclosedCommand enclose(List<String> arguments) {
        return new EnclosedCommand(arguments, allowed.contains(Permission.EGRESS));
    }

    /** Starts the node of this process's enclosure. Returns null if there is none. */
    @Nullable RealPods start() throws IOException, InterruptedException {
        if (!Enclosure.isEntered()) {
            return null;
        }
        // The cluster needs them, and this thread mostly waits for the engine.
        Thread.ofPlatform().daemon().name("load-kinds").start(BuiltInKinds::kinds);
        var node = new EnclosedNode();
        return new RealPods(
                node.nodes(),
                node.volumes(),
                node::blockedClients,
                allowed.contains(Permission.HOST),
                Enclosure.isOpen(),
                progressTimeout(),
                Enclosure.onHostNetwork(List.of()));
    }
}
