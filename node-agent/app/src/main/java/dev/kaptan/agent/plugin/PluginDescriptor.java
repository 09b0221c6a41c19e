package dev.kaptan.agent.plugin;

import java.nio.file.Path;
import java.util.List;

/**
 * What a plug-in says of itself.
 *
 * @param name of its driver
 * @param endpoint the socket of its service on this host
 * @param versions of the service, or the services themselves, as its type has it
 */
public record PluginDescriptor(String name, Path endpoint, List<String> versions) {
    public PluginDescriptor {
        versions = List.copyOf(versions);
    }
}
