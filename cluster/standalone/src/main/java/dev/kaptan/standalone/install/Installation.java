package dev.kaptan.standalone.install;

import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.UserDirectories;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/**
 * A Kaptan installation: a release archive or a built checkout. The start script describes it
 * through system properties.
 *
 * @param home holds {@code bin} and {@code lib}; it may be read-only
 * @param checkout the source tree, or null for an archive
 */
public record Installation(Path home, @Nullable Path checkout) {

    /** The name of the cluster that commands use without {@code --name}. */
    public static final String DEFAULT_CLUSTER = "default";

    private static final String CHECKOUT_PREFIX = ".kaptan-";

    public static Installation current() {
        var checkout = System.getProperty("kaptan.checkout", "");
        return new Installation(
                Path.of(System.getProperty("kaptan.home", "")).toAbsolutePath(),
                checkout.isEmpty() ? null : Path.of(checkout));
    }

    /** Returns the release, such as {@code 0.1.0}. */
    public static String version() {
        return Objects.requireNonNullElse(
                Installation.class.getPackage().getImplementationVersion(), "unpackaged");
    }

    public Path lib() {
        return home.resolve("lib");
    }

    /** Returns the script that starts the CLI. */
    public Path script() {
        return checkout == null ? home.resolve("bin/kaptan") : checkout.resolve("kaptan");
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
     * @throws IllegalArgumentException if the name is invalid
     */
    public Path dataDirectory(String name) {
        if (!isValidName(name)) {
            throw new IllegalArgumentException(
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

    /** Returns a writable cache directory for this installation. It may not exist yet. */
    Path cacheDirectory() {
        return checkout != null && Files.isWritable(home)
                ? home
                : UserDirectories.cache()
                        .resolve("kaptan")
                        .resolve(HexFormat.of().toHexDigits(home.hashCode()));
    }
}
