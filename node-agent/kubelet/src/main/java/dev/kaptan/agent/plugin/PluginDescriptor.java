package dev.kaptan.agent.plugin;

import java.nio.file.Path;
import java.util.List;

/**
 * The registration information of a plugin.
 *
 * @param name the driver name
 * @param endpoint the host path of its service socket
 * @param versions the supported versions or service names, depending on the plugin type
 */
public record PluginDescriptor(String name, Path endpoint, List<String> versions) {
    public PluginDescriptor {
        versions = List.copyOf(versions);
    }
}
