package dev.kaptan.scheduler.device;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.cel.device.CelDeviceVariable;
import dev.kaptan.cel.device.DeviceSelector;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.ParsedNodeSelectorTerm;
import dev.kaptan.scheduler.reader.NodeAffinityReader;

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
 * A device of a ResourceSlice. It caches CEL selector results, which stay valid until the slice
 * changes. Not thread-safe.
 */
final class PooledDevice {

    private static final int MAX_CACHED_RESULTS = 100;

    private final DeviceId id;
    private final ResourcePool pool;
    private final Device apiDevice;
    private final @Nullable String nodeName;
    private final @Nullable NodeSelector nodeSelector;
    private final @Nullable List<ParsedNodeSelectorTerm> terms;
    private final Map<String, Quantity> consumed;
    private final Map<String, Boolean> selectorResults = new HashMap<>();
    private @Nullable CelDeviceVariable selectable;

    /**
     * Creates a device.
     *
     * @param nodeName the Node that the device is local to, or null
     * @param nodeSelector selects the Nodes that can access the device; null for all
     */
    PooledDevice(
            ResourcePool pool,
            Device apiDevice,
            @Nullable String nodeName,
            @Nullable NodeSelector nodeSelector) {
        this.id = new DeviceId(pool.driver(), pool.name(), apiDevice.getName());
        this.pool = pool;
        this.apiDevice = apiDevice;
        this.nodeName = nodeName;
        this.nodeSelector = nodeSelector;
        this.terms = NodeAffinityReader.terms(nodeSelector);
        this.consumed = consumed(apiDevice);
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

    @Nullable NodeSelector nodeSelector() {
        return nodeSelector;
    }

    boolean isOn(NodeDescription node) {
        return nodeName == null
                ? terms == null || terms.stream().anyMatch(term -> term.matches(node))
                : nodeName.equals(node.name());
    }

    List<DeviceTaint> taints() {
        return apiDevice.getTaints();
    }

    List<String> bindingConditions() {
        return apiDevice.getBindingConditions();
    }

    List<String> bindingFailureConditions() {
        return apiDevice.getBindingFailureConditions();
    }

    /**
     * Returns whether an allocation of the device is usable only on the Node that it was made for.
     */
    boolean bindsToNode() {
        return nodeName != null || Boolean.TRUE.equals(apiDevice.getBindsToNode());
    }

    boolean isShareable() {
        return Boolean.TRUE.equals(apiDevice.getAllowMultipleAllocations());
    }

    /**
     * Returns how much of each capacity a share consumes, or null if a policy forbids the request.
     */
    @Nullable Map<String, Quantity> share(Map<String, Quantity> requested) {
        var share = new HashMap<String, Quantity>();
        for (var capacity : apiDevice.getCapacity().entrySet()) {
            String name = capacity.getKey();
            Quantity amount =
                    CapacityPolicy.consumption(
                            capacity.getValue(),
                            requested.getOrDefault(name, requested.get(id.driver() + "/" + name)));
            if (amount == null) {
                return null;
            }
            share.put(name, amount);
        }
        return share;
    }

    /** Returns its consumption of the pool's counters, keyed by {@code SET/COUNTER}. */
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

    /** Returns whether the named capacity is at least the given amount. */
    boolean hasCapacity(String name, Quantity desired) {
        @Nullable DeviceCapacity capacity = lookup(apiDevice.getCapacity(), name);
        return capacity != null && amount(capacity).compareTo(desired) >= 0;
    }

    /**
     * Returns the value of the attribute with this fully qualified name, or null if it is missing
     * or not a scalar.
     */
    @Nullable Object attribute(String name) {
        @Nullable DeviceAttribute attribute = lookup(apiDevice.getAttributes(), name);
        return attribute == null ? null : value(attribute);
    }

    /**
     * Looks up an attribute or capacity by name. A key without a domain belongs to the driver's
     * domain.
     */
    private <T> @Nullable T lookup(@Nullable Map<String, T> entries, String name) {
        if (entries == null) {
            return null;
        }
        T entry = entries.get(name);
        return entry == null && name.startsWith(id.driver() + "/")
                ? entries.get(name.substring(id.driver().length() + 1))
                : entry;
    }

    /**
     * Returns whether the CEL expression selects this device.
     *
     * @throws DeviceSelector.DeviceSelectorException if evaluation fails
     */
    boolean isSelectedBy(
            String expression, DeviceSelector selector, DeviceSearchBudget searchBudget) {
        Boolean known = selectorResults.get(expression);
        if (known == null) {
            if (selectorResults.size() >= MAX_CACHED_RESULTS) {
                selectorResults.clear();
            }
            known = selector.selects(selectable(), searchBudget::consumeCelCost);
            selectorResults.put(expression, known);
        }
        return known;
    }

    private CelDeviceVariable selectable() {
        if (selectable == null) {
            var created = new CelDeviceVariable(id.driver(), isShareable());
            if (apiDevice.getAttributes() != null) {
                apiDevice
                        .getAttributes()
                        .forEach((name, attribute) -> add(created, name, attribute));
            }
            if (apiDevice.getCapacity() != null) {
                apiDevice
                        .getCapacity()
                        .forEach((name, capacity) -> created.capacity(name, amount(capacity)));
            }
            selectable = created;
        }
        return selectable;
    }

    private static void add(CelDeviceVariable device, String name, DeviceAttribute attribute) {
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
                ? attribute.getVersions().stream().map(CelDeviceVariable::versionOf).toList()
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

    /**
     * Wraps a version attribute in a list, so that it never equals a string attribute with the same
     * text.
     */
    private static @Nullable Object version(@Nullable String text) {
        return text == null ? null : List.of(text);
    }

    private static Quantity amount(DeviceCapacity capacity) {
        return Quantity.parse(capacity.getValue().toString());
    }
}
