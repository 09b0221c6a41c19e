package dev.kaptan.scheduler.device;

import dev.kaptan.cel.device.DeviceSelector;
import dev.kaptan.cel.device.DeviceSelector.DeviceSelectorException;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Evaluates selectors of classes and claims; each expression is compiled once. For one thread. */
final class DeviceSelectors {

    private static final int MOST = 1_000;

    private final Map<String, DeviceSelector> compiled =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, DeviceSelector> eldest) {
                    return size() > MOST;
                }
            };

    /**
     * Whether the class and the request both want the device.
     * @param claim its name, for the reason of a refusal
     * @param steps pays for what is evaluated
     * @throws DeviceAllocationException if an expression cannot tell
     */
    boolean select(
            PooledDevice device,
            DeviceClass deviceClass,
            RequestedDevices wanted,
            String claim,
            DeviceSearchBudget steps) {
        return all(
                        device,
                        deviceClass.getSpec().getSelectors(),
                        "class " + deviceClass.getMetadata().getName(),
                        steps)
                && all(device, wanted.selectors(), "claim " + claim, steps);
    }

    private boolean all(
            PooledDevice device,
            List<io.fabric8.kubernetes.api.model.resource.v1.DeviceSelector> selectors,
            String whose,
            DeviceSearchBudget steps) {
        for (int i = 0; i < selectors.size(); i++) {
            var cel = selectors.get(i).getCel();
            if (cel == null) {
                throw new DeviceAllocationException(
                        "%s: selector #%d: CEL expression empty (unsupported selector type?)"
                                .formatted(whose, i));
            }
            var selector = compile(cel.getExpression(), whose, i);
            try {
                if (!device.isSelectedBy(cel.getExpression(), selector, steps)) {
                    return false;
                }
            } catch (DeviceSelectorException failure) {
                throw new DeviceAllocationException(
                        "%s: selector #%d on device %s: CEL runtime error: %s"
                                .formatted(whose, i, device.id(), failure.getMessage()));
            }
        }
        return true;
    }

    private DeviceSelector compile(String expression, String whose, int index) {
        var known = compiled.get(expression);
        if (known != null) {
            return known;
        }
        try {
            var selector = DeviceSelector.compile(expression);
            compiled.put(expression, selector);
            return selector;
        } catch (DeviceSelectorException failure) {
            throw new DeviceAllocationException(
                    "%s: selector #%d: CEL compile error: %s"
                            .formatted(whose, index, failure.getMessage()));
        }
    }
}
