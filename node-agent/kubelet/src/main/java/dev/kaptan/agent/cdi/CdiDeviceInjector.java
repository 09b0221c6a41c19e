package dev.kaptan.agent.cdi;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Device;
import dev.kaptan.runtime.RuntimeFeature;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Adds CDI devices to containers. Passes the device names to the container engine if it supports
 * CDI, and otherwise edits the container spec.
 */
public final class CdiDeviceInjector {
    private final CdiSpecReader specs;
    private final Supplier<Set<RuntimeFeature>> engine;

    /**
     * @param engine supplies the engine's capabilities
     */
    public CdiDeviceInjector(CdiSpecReader specs, Supplier<Set<RuntimeFeature>> engine) {
        this.specs = specs;
        this.engine = engine;
    }

    /** Returns whether a CDI device is hardware of the host, and not only variables and mounts. */
    public boolean hasDeviceFile(String name) {
        return specs.hasDeviceFile(name);
    }

    /**
     * Returns the container spec with the given CDI devices added.
     *
     * @param names the device names, such as {@code vendor.com/gpu=0}
     * @throws PodConfigException if a device is unknown or needs unsupported edits
     */
    public ContainerSpec add(ContainerSpec container, List<String> names) {
        if (names.isEmpty()) {
            return container;
        }
        var desired = names.stream().distinct().toList();
        if (engine.get().contains(RuntimeFeature.CDI)) {
            return container.withDevices(
                    List.of(),
                    List.of(),
                    desired.stream().<Device>map(Device.CdiDevice::new).toList());
        }
        var whole = CdiContainerEdits.NONE;
        for (var name : desired) {
            for (var each : specs.edits(name)) {
                whole = whole.merge(each);
            }
        }
        return container.withDevices(whole.env(), whole.mounts(), List.copyOf(whole.devices()));
    }
}
