package dev.kaptan.state;

import dev.kaptan.state.node.StorageEngine;

import org.springframework.boot.context.properties.bind.Binder;

import java.util.ServiceLoader;

/**
 * Adds an engine to the state service. {@link ServiceLoader} finds it on the class path when {@code
 * kaptan.state.engine} names it.
 */
public interface StorageEnginePlugin {

    /** The value of {@code kaptan.state.engine} that selects this engine. */
    String name();

    /**
     * Configures the engine; {@link StorageEngine#start} starts it.
     * @param binder reads the engine's own settings
     * @throws InvalidSettingException naming a setting that cannot be used; {@link StorageEngine#start} may throw it, too
     */
    StorageEngine engine(StateProperties properties, Binder binder);

    /** The plug-in of that name. Throws {@link InvalidSettingException} where there is none. */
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
                        + "' on the class path; use ratis, or add the engine's jars (for"
                        + " postgresql those in the folder postgresql beside lib)");
    }
}
