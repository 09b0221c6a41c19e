package dev.kaptan.agent.plugin;

import java.io.IOException;

/** Registers the plugins of one type. */
public interface PluginHandler {

    /** Returns the plugin type, for example {@code CSIPlugin}. */
    String type();

    /**
     * Registers a plugin. The caller then notifies the plugin of the result.
     *
     * @throws IOException if the plugin is not valid for this node
     * @throws RuntimeException if the API server rejects the plugin's information
     */
    PluginRegistration register(PluginDescriptor descriptor) throws IOException;

    /** The handle of a registered plugin. */
    interface PluginRegistration {

        /**
         * Deregisters the plugin after its socket has disappeared. The caller retries on failure.
         */
        void deregister() throws IOException;
    }
}
