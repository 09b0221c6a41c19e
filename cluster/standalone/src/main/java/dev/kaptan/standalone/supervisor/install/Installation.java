package dev.kaptan.standalone.supervisor.install;

import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.UserDirectories;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * A Kaptan installation: the native executable, a release archive or a built checkout. The start
 * script or the executable describes it through system properties.
 *
 * @param home holds {@code bin} and {@code lib}, or is the executable's directory; it may be
 *     read-only
 * @param checkout the source tree, or null for a release
 * @param executable the native executable, or null if Kaptan runs on a JVM
 */
public record Installation(Path home, @Nullable Path checkout, @Nullable Path executable) {

    /** The name of the cluster that commands use without {@code --name}. */
    public static final String DEFAULT_CLUSTER = "default";

    private static final String CHECKOUT_PREFIX = ".kaptan-";

    /** Describes an installation that runs on a JVM. */
    public Installation(Path home, @Nullable Path checkout) {
        this(home, checkout, null);
    }

    public static Installation current() {
        var checkout = System.getProperty("kaptan.checkout", "");
        var executable = System.getProperty("kaptan.executable");
        return new Installation(
                Path.of(System.getProperty("kaptan.home", "")).toAbsolutePath(),
                checkout.isEmpty() ? null : Path.of(checkout),
                executable == null ? null : Path.of(executable));
    }

    /** Returns the release, such as {@code 0.1.0}. */
    public static String version() {
        return Objects.requireNonNullElse(
                Installation.class.getPackage().getImplementationVersion(), "unpackaged");
    }

    public Path lib() {
        return home.resolve("lib");
    }

    public CommandLineBuilder commandLines() {
        return executable == null
                ? new JvmCommandLineBuilder(this)
                : new NativeCommandLineBuilder(executable);
    }

    /** Returns the script or the executable that starts the CLI. */
    public Path script() {
        if (checkout != null) {
            return checkout.resolve("kaptan");
        }
        return executable == null ? home.resolve("bin/kaptan") : executable;
    }

    /** Returns the command that starts this build's CLI, even if its checkout has changed. */
    public List<String> launcher() {
        return executable == null
                ? List.of("sh", home + "/bin/kaptan")
                : List.of(executable.toString());
    }

    /** Returns how users invoke the CLI: {@code kaptan}, or {@code ./kaptan} in a checkout. */
    public String command() {
        return checkout == null ? "kaptan" : "./kaptan";
    }

    /** Returns the directory that holds the data directories of named clusters. */
    public Path clusters() {
        return checkout == null ? UserDirectories.data().resolve("kaptan") : checkout;
    }

    /**
     * Returns the data directory of a named cluster.
     *
     * @throws UserException if the name is invalid
     */
    public Path dataDirectory(String name) {
        if (!isValidName(name)) {
            throw new UserException(
                    "invalid cluster name '"
                            + name
                            + "': use up to 32 lowercase letters, digits and '-'");
        }
        if (checkout == null) {
            return clusters().resolve(name);
        }
        return checkout.resolve(
                name.equals(DEFAULT_CLUSTER) ? ".kaptan" : CHECKOUT_PREFIX.concat(name));
    }

    private static boolean isValidName(String name) {
        return name.matches("[a-z0-9][a-z0-9-]{0,31}");
    }

    /**
     * Returns the name of the cluster that uses a data directory, or null if it is not a named
     * cluster.
     */
    public @Nullable String nameOf(Path dataDirectory) {
        var file = String.valueOf(dataDirectory.getFileName());
        var name = file.equals(".kaptan") ? DEFAULT_CLUSTER : file.replace(CHECKOUT_PREFIX, "");
        return isValidName(name) && dataDirectory(name).equals(dataDirectory) ? name : null;
    }

    /** Returns the existing data directories of named clusters. */
    public List<Path> dataDirectories() throws IOException {
        return DataDirectoryLayout.children(clusters()).stream()
                .map(clusters()::resolve)
                .filter(directory -> nameOf(directory) != null)
                .toList();
    }

    /**
     * Returns the cache directory of this installation, which may not exist yet. The start script
     * derives the same path.
     */
    public Path cacheDirectory() {
        return checkout != null && Files.isWritable(home)
                ? home
                : UserDirectories.cache().resolve("kaptan/installations" + home);
    }
}
