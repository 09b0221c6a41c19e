package dev.kaptan.cli.command.hosts;

import dev.kaptan.helpers.UserException;
import dev.kaptan.service.HostName;
import dev.kaptan.standalone.admin.Autostart;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.util.Locale;

/** The options of the commands that make this host a node of a cluster with several hosts. */
final class HostOptions {

    @Option(
            names = "--node-name",
            paramLabel = "NAME",
            description = "Node name; defaults to the hostname")
    private @Nullable String nodeName;

    @Option(names = "--no-autostart", description = "Do not start the node when the host boots")
    private boolean noAutostart;

    boolean hasNodeName() {
        return nodeName != null;
    }

    String nodeName() {
        var name = nodeName == null ? HostName.get().toLowerCase(Locale.ROOT) : nodeName;
        if (!name.matches("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?")) {
            throw new UserException(
                    "'%s' is not a valid node name: specify one made of a-z, 0-9, '-' and '.' with --node-name"
                            .formatted(name));
        }
        return name;
    }

    void enableAutostart(ClusterHandle cluster) throws InterruptedException {
        if (!noAutostart) {
            Autostart.tryInstall(cluster);
        }
    }
}
