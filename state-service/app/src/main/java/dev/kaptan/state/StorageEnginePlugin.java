package dev.kaptan.state;

import dev.kaptan.state.node.StorageEngine;

import org.springframework.boot.context.properties.bind.Binder;

import java.util.ServiceLoader;

/**
 * Adds a storage engine to the state service. {@link ServiceLoader} loads it from the class path
 * when {@code kaptan.state.engine} names it.
 */
public interface StorageEnginePlugin {

    /** The value of {@code kaptan.state.engine} that selects this engine. */
    String name();

    /**
     * Configures the engine; {@link StorageEngine#start} starts it.
     *
     * @param binder reads the engine-specific settings
     * @throws InvalidSettingException if a setting is invalid; {@link StorageEngine#start} may also
     *     throw it
     */
    StorageEngine engine(StateProperties properties, Binder binder);

    /**
     * Returns the plugin with the given name.
     *
     * @throws InvalidSettingException if there is no such plugin
     */
    static StorageEnginePlugin named(String name) {
        for (var plugin : ServiceLoader.load(StorageEnginePlugin.class)) {
            if (plugin.name().equalsIgnoreCase(name)) {
                return plugin;
            }
        }
        throw new InvalidSettingException(
                "engine",
                "there is no engine '"
                        + name
                        + "' on the class path; use ratis, or a JVM with the engine's jars (for"
                        + " postgresql, those in the postgresql directory next to lib)");
    }
}
