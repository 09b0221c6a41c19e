package dev.kaptan.agent.plugin;

import java.io.IOException;

/** Takes in the plug-ins of one type. */
public interface PluginHandler {

    /** As plug-ins name it, for example {@code CSIPlugin}. */
    String type();

    /**
     * Takes a plug-in in, which hears of it afterwards.
     *
     * @throws IOException saying why it is none for this node
     * @throws RuntimeException where the API refuses what it says
     */
    PluginRegistration register(PluginDescriptor announced) throws IOException;

    /** A plug-in that was taken in. */
    interface PluginRegistration {

        /** Forgets the plug-in, which is gone. Called again until it does not fail. */
        void forget() throws IOException;
    }
}
