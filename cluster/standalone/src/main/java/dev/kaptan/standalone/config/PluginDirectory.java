package dev.kaptan.standalone.config;

import dev.kaptan.helpers.UserException;
import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.service.FileErrors;
import dev.kaptan.service.NativeImage;
import dev.kaptan.service.boot.PluginJars;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Loads the plugins of {@code kaptan up --plugins DIR}. */
final class PluginDirectory {

    private PluginDirectory() {}

    /**
     * Creates the {@link Plugin} services of all jars in a directory. The jars share one class
     * loader, which lives as long as the process and sees Kaptan's own libraries first.
     *
     * @throws UserException if there is no plugin, or one cannot be created
     */
    static Plugins load(Path directory) {
        if (NativeImage.ACTIVE) {
            throw new UserException(
                    "the native executable cannot load plugins: run this cluster with the Java"
                            + " archive, or use --plugins none");
        }
        var jars = jars(directory);
        PluginJars.requireUsable(jars, Plugin.class, false, false);
        var loader =
                new URLClassLoader(
                        "plugins",
                        jars.stream().map(PluginDirectory::url).toArray(URL[]::new),
                        Plugin.class.getClassLoader());
        var plugins = PluginJars.load(Plugin.class, loader);
        if (plugins.isEmpty()) {
            throw new UserException(
                    "no jar in %s lists a plugin in META-INF/services/%s: add one, or use --plugins none"
                            .formatted(directory, Plugin.class.getName()));
        }
        return Plugins.of(plugins);
    }

    private static List<Path> jars(Path directory) {
        try (var files = Files.list(directory)) {
            return files.filter(each -> each.toString().endsWith(".jar")).sorted().toList();
        } catch (IOException e) {
            throw new UserException("cannot read --plugins: " + FileErrors.message(e));
        }
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
