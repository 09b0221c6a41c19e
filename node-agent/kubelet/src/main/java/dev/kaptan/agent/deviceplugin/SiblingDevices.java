package dev.kaptan.agent.deviceplugin;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The devices that the other nodes of this host have allocated. A plugin offers all of the host's
 * devices to each node. The checkpoints also speak for a node that has not started yet.
 *
 * @param directories returns the checkpoint directories of the other nodes
 */
record SiblingDevices(Supplier<List<Path>> directories) {

    /** Returns the IDs by resource. */
    Map<String, Set<String>> read() {
        return directories.get().stream()
                .flatMap(directory -> DeviceCheckpoint.in(directory).allocations())
                .collect(
                        Collectors.groupingBy(
                                DeviceAllocation::resource,
                                Collectors.flatMapping(
                                        each -> each.ids().stream(), Collectors.toSet())));
    }
}
