package dev.kaptan.agent.cdi;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Device;
import dev.kaptan.runtime.RuntimeFeature;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Gives containers devices by their CDI names: by the engine where it can, else by itself. */
public final class CdiDeviceInjector {
    private final CdiSpecs specs;
    private final Supplier<Set<RuntimeFeature>> engine;

    /**
     * @param engine what it can do
     */
    public CdiDeviceInjector(CdiSpecs specs, Supplier<Set<RuntimeFeature>> engine) {
        this.specs = specs;
        this.engine = engine;
    }

    /**
     * @param names such as {@code vendor.com/gpu=0}
     * @throws PodConfigException for a device that is unknown, or needs more than can be done
     */
    public ContainerSpec add(ContainerSpec container, List<String> names) {
        if (names.isEmpty()) {
            return container;
        }
        var wanted = names.stream().distinct().toList();
        if (engine.get().contains(RuntimeFeature.CDI)) {
            return container.adding(
                    List.of(), List.of(), wanted.stream().<Device>map(Device.CdiDevice::new).toList());
        }
        var whole = CdiContainerEdits.NONE;
        for (var name : wanted) {
            for (var each : specs.edits(name)) {
                whole = whole.and(each);
            }
        }
        return container.adding(whole.env(), whole.mounts(), List.copyOf(whole.devices()));
    }
}
