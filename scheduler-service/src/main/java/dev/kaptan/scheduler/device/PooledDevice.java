package dev.kaptan.scheduler.device;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.cel.device.DeviceSelector;
import dev.kaptan.cel.device.SelectableDevice;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.NodeTerm;
import dev.kaptan.scheduler.reader.NodeSelectors;

import io.fabric8.kubernetes.api.model.NodeSelector;
import io.fabric8.kubernetes.api.model.resource.v1.Device;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceAttribute;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceCapacity;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceCounterConsumption;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaint;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A device of a ResourceSlice. It remembers what selectors say of it, which nothing but a new slice
 * can change. For one thread.
 */
final class PooledDevice {

    private static final int MOST_ANSWERS = 100;

    private final DeviceId id;
    private final ResourcePool pool;
    private final Device stated;
    private final @Nullable String nodeName;
    private final @Nullable NodeSelector nodeSelector;
    private final @Nullable List<NodeTerm> terms;
    private final Map<String, Quantity> consumed;
    private final Map<String, Boolean> answers = new HashMap<>();
    private @Nullable SelectableDevice selectable;

    /**
     * @param nodeName the only Node that has it; null where others may
     * @param nodeSelector selects the Nodes that have it; null for all
     */
    PooledDevice(
            ResourcePool pool,
            Device stated,
            @Nullable String nodeName,
            @Nullable NodeSelector nodeSelector) {
        this.id = new DeviceId(pool.driver(), pool.name(), stated.getName());
        this.pool = pool;
        this.stated = stated;
        this.nodeName = nodeName;
        this.nodeSelector = nodeSelector;
        this.terms = NodeSelectors.terms(nodeSelector);
        this.consumed = consumed(stated);
        if (!consumed.isEmpty()) {
            pool.addConsumer(this);
        }
    }

    DeviceId id() {
        return id;
    }

    ResourcePool pool() {
        return pool;
    }

    @Nullable String nodeName() {
        return nodeName;
    }

    @Nullable NodeSelector nodeSelector() {
        return nodeSelector;
    }

    boolean isOn(NodeDescription node) {
        return nodeName == null
                ? terms == null || terms.stream().anyMatch(term -> term.matches(node))
                : nodeName.equals(node.name());
    }

    List<DeviceTaint> taints() {
        return stated.getTaints();
    }

    /** Whether it needs what this scheduler does not wait for. */
    boolean isBeyondUs() {
        return !stated.getBindingConditions().isEmpty();
    }

    /** What it takes of its pool's counters, by {@code SET/COUNTER}. */
    Map<String, Quantity> consumed() {
        return consumed;
    }

    private static Map<String, Quantity> consumed(Device device) {
        var consumed = new HashMap<String, Quantity>();
        for (DeviceCounterConsumption each : device.getConsumesCounters()) {
            each.getCounters()
                    .forEach((name, counter) ->
                            consumed.put(
                                    each.getCounterSet() + "/" + name,
                                    Quantity.parse(counter.getValue().toString())));
        }
        return Map.copyOf(consumed);
    }

    /** Whether its capacity of that name is at least so large. */
    boolean holds(String name, Quantity wanted) {
        @Nullable DeviceCapacity capacity = own(stated.getCapacity(), name);
        return capacity != null && amount(capacity).compareTo(wanted) >= 0;
    }

    /**
     * The value of an attribute by its full name, comparable with {@code equals}; null where there
     * is no single one.
     */
    @Nullable Object attribute(String name) {
        @Nullable DeviceAttribute attribute = own(stated.getAttributes(), name);
        return attribute == null ? null : value(attribute);
    }

    /** Names without a domain have the driver's. */
    private <T> @Nullable T own(@Nullable Map<String, T> entries, String name) {
        if (entries == null) {
            return null;
        }
        T entry = entries.get(name);
        return entry == null && name.startsWith(id.driver() + "/")
                ? entries.get(name.substring(id.driver().length() + 1))
                : entry;
    }

    /**
     * Whether an expression selects it.
     * @throws DeviceSelector.DeviceSelectorException if the expression cannot tell
     */
    boolean isSelectedBy(String expression, DeviceSelector selector, DeviceSearchBudget steps) {
        Boolean known = answers.get(expression);
        if (known == null) {
            if (answers.size() >= MOST_ANSWERS) {
                answers.clear();
            }
            known = selector.selects(selectable(), steps::spend);
            answers.put(expression, known);
        }
        return known;
    }

    private SelectableDevice selectable() {
        if (selectable == null) {
            var made =
                    new SelectableDevice(
                            id.driver(), Boolean.TRUE.equals(stated.getAllowMultipleAllocations()));
            if (stated.getAttributes() != null) {
                stated.getAttributes().forEach((name, attribute) -> add(made, name, attribute));
            }
            if (stated.getCapacity() != null) {
                stated.getCapacity()
                        .forEach((name, capacity) -> made.capacity(name, amount(capacity)));
            }
            selectable = made;
        }
        return selectable;
    }

    private static void add(SelectableDevice device, String name, DeviceAttribute attribute) {
        if (attribute.getVersion() != null) {
            device.version(name, attribute.getVersion());
        } else {
            Object value = value(attribute);
            device.attribute(name, value == null ? values(attribute) : value);
        }
    }

    private static List<?> values(DeviceAttribute attribute) {
        if (!attribute.getStrings().isEmpty()) {
            return attribute.getStrings();
        }
        if (!attribute.getInts().isEmpty()) {
            return attribute.getInts();
        }
        return attribute.getBools().isEmpty()
                ? attribute.getVersions().stream().map(SelectableDevice::versionOf).toList()
                : attribute.getBools();
    }

    private static @Nullable Object value(DeviceAttribute attribute) {
        if (attribute.getInt() != null) {
            return attribute.getInt();
        }
        if (attribute.getBool() != null) {
            return attribute.getBool();
        }
        return attribute.getString() == null
                ? version(attribute.getVersion())
                : attribute.getString();
    }

    /** The same text as a version and as a string are two values. */
    private static @Nullable Object version(@Nullable String text) {
        return text == null ? null : List.of(text);
    }

    private static Quantity amount(DeviceCapacity capacity) {
        return Quantity.parse(capacity.getValue().toString());
    }
}
