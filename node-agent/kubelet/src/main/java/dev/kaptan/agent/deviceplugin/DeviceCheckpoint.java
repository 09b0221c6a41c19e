package dev.kaptan.agent.deviceplugin;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.service.DurableFiles;

import io.fabric8.kubernetes.api.model.Pod;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The resources that plugins have registered and the allocations, kept across agent restarts. */
final class DeviceCheckpoint {
    private static final Logger LOG = LoggerFactory.getLogger(DeviceCheckpoint.class);

    record Content(Set<String> resources, List<DeviceAllocation> allocations) {
        Content {
            resources = Set.copyOf(resources);
            allocations = List.copyOf(allocations);
        }
    }

    private final Path file;
    private volatile Content content = new Content(Set.of(), List.of());

    static DeviceCheckpoint in(Path directory) {
        return new DeviceCheckpoint(directory.resolve("device-plugins.checkpoint"));
    }

    private DeviceCheckpoint(Path file) {
        this.file = file;
        try {
            if (Files.exists(file)) {
                content =
                        Objects.requireNonNull(
                                JsonMapper.shared()
                                        .readValue(Files.readString(file), Content.class));
            }
        } catch (IOException | RuntimeException damaged) {
            LOG.error(
                    "{} cannot be read: recreate the Pods that use device plugins, or they may"
                            + " share devices. {}",
                    file,
                    damaged.getMessage());
        }
    }

    Set<String> resources() {
        return content.resources();
    }

    Stream<DeviceAllocation> allocations() {
        return content.allocations().stream();
    }

    Stream<DeviceAllocation> allocations(Pod pod, PodContainer container) {
        return allocations()
                .filter(each ->
                        each.pod().equals(PodAccessors.uid(pod))
                                && each.container().equals(container.name()));
    }

    synchronized void setResources(Set<String> resources) throws IOException {
        write(new Content(resources, content.allocations()));
    }

    /** Adds an allocation, and drops those that are no longer in use. */
    synchronized void add(DeviceAllocation added, Predicate<DeviceAllocation> inUse)
            throws IOException {
        write(
                new Content(
                        resources(),
                        Stream.concat(allocations().filter(inUse), Stream.of(added)).toList()));
    }

    synchronized void retain(Predicate<DeviceAllocation> inUse) throws IOException {
        write(new Content(resources(), allocations().filter(inUse).toList()));
    }

    private void write(Content changed) throws IOException {
        if (!changed.equals(content)) {
            DurableFiles.write(file, JsonMapper.shared().writeValueAsString(changed));
            content = changed;
        }
    }
}
