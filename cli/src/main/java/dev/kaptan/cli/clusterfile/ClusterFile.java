package dev.kaptan.cli.clusterfile;

import dev.kaptan.cli.options.TextInput;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.RegistriesFile;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What a cluster file asks for.
 *
 * @param name null for the default cluster
 * @param settings the values of flags, with {@code none} for those that the file resets
 * @param notes what the user should know before the start
 * @param directories the sources of mounts that are missing, which Docker would create
 * @param registries for {@link RegistriesFile#saveFromClusterFile}, because no flag may hold a
 *     password
 */
public record ClusterFile(
        @Nullable String name,
        Map<ClusterSetting, String> settings,
        List<String> notes,
        List<Path> directories,
        @Nullable String registries) {
    public static final String API_VERSION = "kaptan.dev/v1alpha1";

    /**
     * Reads a file of Kaptan, kind or k3d.
     *
     * @param name the value of {@code --name}, from which kind and k3d derive other names
     * @param flags those of the command line
     * @param environment the variables that k3d expands
     * @throws UserException with a line for everything that is wrong or not supported
     */
    public static ClusterFile read(
            Path file,
            @Nullable String name,
            Map<ClusterSetting, String> flags,
            Map<String, String> environment)
            throws IOException {
        var input = new TextInput(file);
        var text = input.read();
        var root = FileField.of(input.name(), text);
        var apiVersion = root.get("apiVersion").text();
        if (apiVersion.startsWith("k3d.io/")) {
            root = FileField.of(input.name(), K3dFileReader.expand(text, environment));
        }
        // kind and k3d resolve paths against the working directory.
        var base =
                apiVersion.equals(API_VERSION)
                        ? file.toAbsolutePath().resolveSibling("")
                        : Path.of("");
        var options = new OptionsBuilder(base, name, flags);
        var kind = apiVersion.startsWith("k3d.io/") ? "Simple" : "Cluster";
        if (apiVersion.equals(API_VERSION)) {
            new KaptanFileReader(options).read(root);
        } else if (apiVersion.equals("kind.x-k8s.io/v1alpha4")) {
            new KindFileReader(options).read(root);
        } else if (apiVersion.matches("k3d\\.io/v1alpha[2-5]")) {
            new K3dFileReader(options).read(root);
        } else {
            root.get("apiVersion")
                    .refuse(
                            "must be "
                                    + API_VERSION
                                    + ", kind.x-k8s.io/v1alpha4, or k3d.io/v1alpha2 to v1alpha5");
        }
        options.registries().finish();
        if (!root.get("kind").text().equals(kind)) {
            root.get("kind").refuse("must be " + kind);
        }
        var report = root.report();
        if (!report.problems().isEmpty()) {
            throw new UserException(
                    "nothing was started, because of "
                            + input.name()
                            + ":\n  "
                            + String.join("\n  ", report.problems()));
        }
        return new ClusterFile(
                options.name(),
                options.settings(),
                List.copyOf(report.notes()),
                options.mounts().missing(),
                options.registries().toJson());
    }

    /** Writes what the settings rely on. */
    public void prepare(ClusterHandle cluster, Consumer<String> output) throws IOException {
        for (var directory : directories) {
            Files.createDirectories(directory);
        }
        if (new RegistriesFile(cluster.directory()).saveFromClusterFile(registries)
                && cluster.exists()) {
            output.accept(
                    "  The registries' settings have changed. If the cluster runs, %s applies them"
                            .formatted(cluster.command("restart")));
        }
    }
}
