package dev.kaptan.junit.internal;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * Decides which classes the cluster takes from the test's class path. A plugin of the test and the
 * cluster must agree on the plugin API, and on the libraries in its signatures (ADR 59).
 */
public final class SharedLibraries {

    private static final String PLUGIN_API = "dev.kaptan.plugin.";
    private static final ClassLoader HOST = SharedLibraries.class.getClassLoader();
    private static final Pattern SHARED = Pattern.compile(String.join("|", patterns()));

    private SharedLibraries() {}

    private static List<String> patterns() {
        var patterns =
                new ArrayList<>(List.of("dev.kaptan.junit.internal..*", "dev.kaptan.fault..*"));
        if (HOST.getResource("dev/kaptan/plugin/Plugin.class") != null
                && version("tools.jackson.core/jackson-databind").matches("3\\.[1-9].*")) {
            patterns.add("tools.jackson.(core|databind)..*|com.fasterxml.jackson.annotation..*");
            patterns.add(PLUGIN_API + "(Plugins?|(admission|authentication|authorization)..*)");
            if (version("io.fabric8/kubernetes-client-api").startsWith("8.")) {
                patterns.add(PLUGIN_API + ".*|io.fabric8..*");
            }
        }
        return patterns;
    }

    /** Returns the version of the test's copy of an artifact; empty if it has none. */
    private static String version(String artifact) {
        try (var in = HOST.getResourceAsStream("META-INF/maven/" + artifact + "/pom.properties")) {
            var properties = new Properties();
            if (in != null) {
                properties.load(in);
            }
            return properties.getProperty("version", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the test's class of a name, or null if the cluster uses its own. */
    static @Nullable Class<?> find(String name) {
        try {
            return SHARED.matcher(name).matches() ? HOST.loadClass(name) : null;
        } catch (ClassNotFoundException absent) {
            return null; // such as the implementation of fabric8, if the test has only its API
        }
    }

    /**
     * Checks that the cluster will recognize each extension point of a plugin.
     *
     * @throws IllegalArgumentException if it has its own copy of one
     */
    public static void requireShared(Object plugin) {
        for (Class<?> type = plugin.getClass(); type != null; type = type.getSuperclass()) {
            requireShared(plugin, type);
        }
    }

    private static void requireShared(Object plugin, Class<?> type) {
        if (type.getName().startsWith(PLUGIN_API) && find(type.getName()) != type) {
            throw new IllegalArgumentException(
                    ("the plugin %s cannot run in this cluster: plugins need Jackson 3.1 or newer"
                         + " on the test's class path, and scheduler plugins and controllers also"
                         + " fabric8 8")
                            .formatted(plugin.getClass().getName()));
        }
        for (var implemented : type.getInterfaces()) {
            requireShared(plugin, implemented);
        }
    }
}
