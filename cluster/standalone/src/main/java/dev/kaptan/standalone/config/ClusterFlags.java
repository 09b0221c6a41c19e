package dev.kaptan.standalone.config;

import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryMarker;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;

/**
 * The options of a cluster that a command line sets.
 *
 * @param name the value of {@code --name}, if it is given
 */
public record ClusterFlags(
        Path directory, @Nullable String name, Map<ClusterSetting, String> settings) {

    public @Nullable String get(ClusterSetting setting) {
        return settings.get(setting);
    }

    public boolean has(ClusterSetting setting) {
        return settings.containsKey(setting);
    }

    /** Returns the flags of some settings. */
    public ClusterFlags only(Set<ClusterSetting> used) {
        var kept = new EnumMap<ClusterSetting, String>(ClusterSetting.class);
        kept.putAll(settings);
        kept.keySet().retainAll(used);
        return new ClusterFlags(directory, name, kept);
    }

    /** Returns the saved options, without changing anything. */
    public ClusterConfig saved() throws IOException {
        return new ConfigFile(directory).readIfMarked();
    }

    /**
     * Initializes the data directory if needed, and returns its saved options with the flags
     * applied. The caller saves the result once it is known to work.
     */
    public ClusterConfig resolve() throws IOException {
        DataDirectoryMarker.claim(directory);
        if (name != null) {
            new NamedClusterInitializer(directory).prepare(name, settings);
        }
        return new ConfigFile(directory).read().with(settings);
    }
}
