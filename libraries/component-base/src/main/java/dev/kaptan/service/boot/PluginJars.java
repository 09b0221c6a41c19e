package dev.kaptan.service.boot;

import dev.kaptan.helpers.UserException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.jar.JarFile;
import java.util.zip.ZipException;

/** Loads the plugins of JARs that a user has added, and never skips one silently. */
public final class PluginJars {

    private static final Logger LOG = LoggerFactory.getLogger(PluginJars.class);

    private static final String AUTO_CONFIGURATIONS =
            "META-INF/spring/org.springframework.boot.autoconfigure.AutoConfiguration.imports";

    private PluginJars() {}

    /**
     * Creates the services of a type that the class loader finds.
     *
     * @throws UserException with one line, if one cannot be created
     */
    public static <T> List<T> load(Class<T> type, ClassLoader loader) {
        var plugins = new ArrayList<T>();
        try {
            ServiceLoader.load(type, loader).forEach(plugins::add);
        } catch (ServiceConfigurationError | LinkageError e) {
            var cause = e.getCause() == null ? "" : ": " + e.getCause();
            throw new UserException("cannot load a plugin: " + e.getMessage() + cause);
        }
        return plugins;
    }

    /**
     * Checks for JARs whose plugins a class loader would skip: damaged ones, and those that use the
     * plugin API but list nothing. The latter may be a library of another JAR, and then only cause
     * a warning.
     *
     * @param beans whether auto-configurations apply
     * @param listedElsewhere whether the user has named further configuration classes
     * @throws UserException with one line that names the JAR
     */
    public static void requireUsable(
            List<Path> jars, Class<?> type, boolean beans, boolean listedElsewhere) {
        var listing = "META-INF/services/" + type.getName();
        var unlisted = new ArrayList<Path>();
        boolean anyListed = listedElsewhere;
        for (var file : jars) {
            try (var jar = new JarFile(file.toFile())) {
                if (jar.getEntry(listing) != null
                        || (beans && jar.getEntry(AUTO_CONFIGURATIONS) != null)) {
                    anyListed = true;
                } else if (uses(jar, type)) {
                    unlisted.add(file);
                }
            } catch (ZipException e) {
                throw new UserException(file + " is not a jar: " + e.getMessage());
            } catch (IOException e) {
                throw new UserException("cannot read " + e.getMessage());
            }
        }
        for (var file : unlisted) {
            var problem =
                    "%s uses the plugin API, but lists no plugin in %s".formatted(file, listing);
            if (!anyListed) {
                throw new UserException(problem);
            }
            LOG.warn(problem);
        }
    }

    /** A class file names the types that it uses in its constant pool. */
    private static boolean uses(JarFile jar, Class<?> type) throws IOException {
        var api = type.getPackageName().replace('.', '/') + "/";
        for (var entry : Collections.list(jar.entries())) {
            if (entry.getName().endsWith(".class") && !entry.getName().startsWith(api)) {
                try (var in = jar.getInputStream(entry)) {
                    if (new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).contains(api)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
