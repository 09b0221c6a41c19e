package dev.kaptan.standalone.config;

import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.service.NativeImage;
import dev.kaptan.standalone.platform.FileErrors;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.jar.JarFile;
import java.util.zip.ZipException;

/** Loads the plugins of {@code kaptan up --plugins DIR}. */
final class PluginDirectory {

    private PluginDirectory() {}

    /**
     * Creates the {@link Plugin} services of all jars in a directory. The jars share one class
     * loader, which lives as long as the process and sees Kaptan's own libraries first.
     *
     * @throws IllegalArgumentException if there is no plugin, or one cannot be created
     */
    static Plugins load(Path directory) {
        if (NativeImage.ACTIVE) {
            throw new IllegalArgumentException(
                    "the native executable cannot load plugins: run this cluster with the Java"
                            + " archive, or use --plugins none");
        }
        var loader = new URLClassLoader("plugins", jars(directory), Plugin.class.getClassLoader());
        var plugins = new ArrayList<Plugin>();
        try {
            ServiceLoader.load(Plugin.class, loader).forEach(plugins::add);
        } catch (ServiceConfigurationError | LinkageError e) {
            var cause = e.getCause() == null ? "" : ": " + e.getCause();
            throw new IllegalArgumentException(
                    "cannot load a plugin from %s: %s%s"
                            .formatted(directory, e.getMessage(), cause));
        }
        if (plugins.isEmpty()) {
            throw new IllegalArgumentException(
                    "no jar in %s lists a plugin in META-INF/services/%s: add one, or use --plugins none"
                            .formatted(directory, Plugin.class.getName()));
        }
        return Plugins.of(plugins);
    }

    private static URL[] jars(Path directory) {
        var jars = new ArrayList<URL>();
        try (var files = Files.list(directory)) {
            for (var file :
                    files.filter(each -> each.toString().endsWith(".jar")).sorted().toList()) {
                requireJar(file);
                jars.add(file.toUri().toURL());
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read --plugins: " + FileErrors.message(e));
        }
        return jars.toArray(URL[]::new);
    }

    /** A class loader skips a damaged jar silently, which would turn an admission rule off. */
    private static void requireJar(Path file) throws IOException {
        try {
            new JarFile(file.toFile()).close();
        } catch (ZipException e) {
            throw new IOException(file + " is not a jar: " + e.getMessage(), e);
        }
    }
}
