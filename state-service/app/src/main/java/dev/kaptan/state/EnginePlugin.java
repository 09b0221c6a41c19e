package dev.kaptan.state;

import dev.kaptan.state.node.Engine;

import org.springframework.boot.context.properties.bind.Binder;

import java.util.ServiceLoader;

/**
 * Adds an engine to the state service. {@link ServiceLoader} finds it on the class path when {@code
 * kaptan.state.engine} names it.
 */
public interface EnginePlugin {

    /** The value of {@code kaptan.state.engine} that selects this engine. */
    String name();

    /**
     * Configures the engine; {@link Engine#start} starts it.
     *
     * @param binder reads the engine's own settings
     * @throws InvalidSettingException naming a setting that cannot be used; {@link Engine#start}
     *     may throw it, too
     */
    Engine engine(StateProperties properties, Binder binder);

    /** The plug-in of that name. Throws {@link InvalidSettingException} where there is none. */
    static EnginePlugin named(String name) {
        for (var plugin : ServiceLoader.load(EnginePlugin.class)) {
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
