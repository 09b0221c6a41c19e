package dev.kaptan.plugin;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;

/**
 * The plugins that are added to a cluster, in the order in which they are called. Each component
 * selects those of its own extension points. Immutable.
 */
public final class Plugins {

    /** No plugins. */
    public static final Plugins NONE = new Plugins(List.of());

    private final List<Plugin> all;

    private Plugins(List<Plugin> all) {
        this.all = all;
    }

    /**
     * Returns the given plugins in iteration order. An instance that occurs twice counts once.
     *
     * @throws IllegalArgumentException if two plugins have the same name, a name is blank, or a
     *     timeout is not positive
     */
    public static Plugins of(Collection<? extends Plugin> plugins) {
        List<Plugin> all = plugins.stream().<Plugin>map(each -> each).distinct().toList();
        var byName = new HashMap<String, Plugin>();
        for (Plugin plugin : all) {
            String name = plugin.name();
            if (name == null || name.isBlank() || !plugin.timeout().isPositive()) {
                throw new IllegalArgumentException(
                        "the plugin %s needs a name and a positive timeout"
                                .formatted(plugin.getClass().getName()));
            }
            Plugin other = byName.put(name, plugin);
            if (other != null) {
                throw new IllegalArgumentException(
                        "two plugins are named %s (%s and %s): remove one, or override name()"
                                .formatted(
                                        name,
                                        other.getClass().getName(),
                                        plugin.getClass().getName()));
            }
        }
        return new Plugins(all);
    }

    /** Returns the given plugins, like {@link #of(Collection)}. */
    public static Plugins of(Plugin... plugins) {
        return of(List.of(plugins));
    }

    /** Returns all plugins, as an unmodifiable list. */
    public List<Plugin> all() {
        return all;
    }

    /** Returns the plugins that implement an extension point, as an unmodifiable list. */
    public <T extends Plugin> List<T> ofType(Class<T> type) {
        return all.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /**
     * Returns the plugins that implement an extension point which has built-in plugins.
     *
     * @param builtIn the names of the built-in plugins
     * @throws IllegalArgumentException if one of the selected plugins has such a name
     */
    public <T extends Plugin> List<T> ofType(Class<T> type, Collection<String> builtIn) {
        List<T> selected = ofType(type);
        for (T plugin : selected) {
            if (builtIn.contains(plugin.name())) {
                throw new IllegalArgumentException(
                        "the plugin %s has the name of the built-in %s: override name()"
                                .formatted(plugin.getClass().getName(), plugin.name()));
            }
        }
        return selected;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Plugins plugins && all.equals(plugins.all);
    }

    @Override
    public int hashCode() {
        return all.hashCode();
    }

    /** Returns the names, such as {@code [RequireOwnerLabel, PreferCheapZone]}. */
    @Override
    public String toString() {
        return all.stream().map(Plugin::name).toList().toString();
    }
}
