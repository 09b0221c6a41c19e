package dev.kaptan.standalone.config;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cluster.component.ComponentSelection;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.helpers.UserException;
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
 * @param config has the options that describe the nodes, ports and properties
 */
public record ClusterFeatures(
        KubernetesRelease release, ComponentSelection components, ClusterConfig config) {

    public static final ClusterFeatures DEFAULT =
            new ClusterFeatures(
                    KubernetesRelease.DEFAULT,
                    new ComponentSelection(null, Set.of(), Plugins.NONE),
                    ClusterConfig.DEFAULTS);

    /**
     * Reads the saved options, and loads the plugins.
     *
     * @throws UserException if a name is unknown or a plugin cannot be loaded
     */
    public static ClusterFeatures of(ClusterConfig config) {
        var plugins = config.path(ClusterSetting.PLUGINS);
        return new ClusterFeatures(
                config.release(),
                new ComponentSelection(
                        null,
                        disabledIn(config),
                        plugins == null ? Plugins.NONE : PluginDirectory.load(plugins)),
                config);
    }

    /** Returns the names in {@code --disable}, without checking them or loading a plugin. */
    public static Set<String> disabledIn(ClusterConfig config) {
        var disabled = config.get(ClusterSetting.DISABLE);
        return disabled == null
                ? Set.of()
                : Stream.of(disabled.split(",")).map(String::strip).collect(Collectors.toSet());
    }

    /** Returns whether a part of the nodes runs, which needs no controller manager. */
    public boolean has(BuiltInComponent component) {
        return !components.disabled().contains(component.key());
    }
}
