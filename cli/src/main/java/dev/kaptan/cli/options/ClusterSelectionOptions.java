package dev.kaptan.cli.options;

import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.install.Installation;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;

/** The options that select the cluster of a command. */
public final class ClusterSelectionOptions {

    @Option(
            names = "--name",
            paramLabel = "NAME",
            scope = ScopeType.INHERIT,
            description = "Name of the cluster, when you run several")
    private @Nullable String name;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "Data directory of the cluster, instead of a name")
    private @Nullable Path dataDirectory;

    /**
     * Returns the selected cluster.
     *
     * @throws UserException if both {@code --name} and {@code --data-dir} are given, the name is
     *     invalid, or the data directory has a newer format
     */
    public ClusterHandle cluster() throws IOException {
        return select(name, dataDirectory);
    }

    /** Selects a cluster by name or by data directory; see {@link #cluster()}. */
    public static ClusterHandle select(@Nullable String name, @Nullable Path dataDirectory)
            throws IOException {
        if (name != null && dataDirectory != null) {
            throw new UserException("--name and --data-dir are mutually exclusive");
        }
        var installation = Installation.current();
        var directory =
                dataDirectory == null
                        ? installation.dataDirectory(
                                Objects.requireNonNullElse(name, Installation.DEFAULT_CLUSTER))
                        : dataDirectory.toAbsolutePath().normalize();
        DataDirectoryMarker.requireSupported(directory);
        return new ClusterHandle(installation, directory);
    }
}
