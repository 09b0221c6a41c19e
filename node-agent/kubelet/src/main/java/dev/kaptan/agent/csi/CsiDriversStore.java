package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.PluginDriverException;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The CSI drivers that are registered on this node, by name. */
public final class CsiDriversStore {
    private final Map<String, RegisteredCsiDriver> all = new ConcurrentHashMap<>();

    void add(RegisteredCsiDriver driver) {
        all.put(driver.name(), driver);
    }

    /** Removes the driver, unless a newer registration has replaced it. */
    void remove(RegisteredCsiDriver driver) {
        all.computeIfPresent(driver.name(), (name, known) -> known == driver ? null : known);
    }

    Set<String> names() {
        return Set.copyOf(all.keySet());
    }

    @Nullable RegisteredCsiDriver find(String name) {
        return all.get(name);
    }

    /**
     * Returns the registered driver with the given name.
     *
     * @throws PluginDriverException with upstream's message if there is no such driver
     */
    RegisteredCsiDriver require(String name) throws PluginDriverException {
        var found = all.get(name);
        if (found == null) {
            throw PluginDriverException.of(
                    "driver name " + name + " not found in the list of registered CSI drivers");
        }
        return found;
    }
}
