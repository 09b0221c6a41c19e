package dev.kaptan.agent.plugin;

import java.io.IOException;

/** Registers the plugins of one type. */
public interface PluginHandler {

    /** Returns the plugin type, for example {@code CSIPlugin}. */
    String type();

    /**
     * Registers a plugin; the plugin is notified afterwards.
     *
     * @throws IOException if the plugin is not valid for this node
     * @throws RuntimeException if the API server rejects its information
     */
    PluginRegistration register(PluginDescriptor descriptor) throws IOException;

    /** The handle of a registered plugin. */
    interface PluginRegistration {

        /** Deregisters the plugin after it has disappeared. Retried until it succeeds. */
        void deregister() throws IOException;
    }
}
