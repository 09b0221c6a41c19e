package dev.kaptan.standalone.config;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cluster.component.ComponentSelection;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a standalone cluster serves and runs.
 *
 * @param release the Kubernetes release whose API is served
 * @param disabled the names of the components, controllers and plugins that are turned off
 */
public record ClusterFeatures(KubernetesRelease release, Set<String> disabled, Plugins plugins) {

    public static final ClusterFeatures DEFAULT =
            new ClusterFeatures(KubernetesRelease.DEFAULT, Set.of(), Plugins.NONE);

    /**
     * @throws IllegalArgumentException if a disabled name is unknown
     */
    public ClusterFeatures {
        disabled = Set.copyOf(disabled);
        ComponentSelection.requireKnown(disabled, plugins);
    }

    /**
     * Reads the saved options, and loads the plugins.
     *
     * @throws IllegalArgumentException if a name is unknown or a plugin cannot be loaded
     */
    public static ClusterFeatures of(ClusterConfig config) {
        var disabled = config.get(ClusterSetting.DISABLE);
        var plugins = config.path(ClusterSetting.PLUGINS);
        return new ClusterFeatures(
                config.release(),
                disabled == null
                        ? Set.of()
                        : Stream.of(disabled.split(","))
                                .map(String::strip)
                                .collect(Collectors.toSet()),
                plugins == null ? Plugins.NONE : PluginDirectory.load(plugins));
    }

    /** Returns whether a component or a controller runs. */
    public boolean runs(String name) {
        return new ComponentSelection(null, disabled).runs(name);
    }
}
