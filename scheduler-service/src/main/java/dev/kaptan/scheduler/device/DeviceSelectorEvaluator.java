package dev.kaptan.scheduler.device;

import dev.kaptan.cel.device.DeviceSelector;
import dev.kaptan.cel.device.DeviceSelector.DeviceSelectorException;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Evaluates the CEL selectors of DeviceClasses and claims, compiling each expression once. Not
 * thread-safe.
 */
final class DeviceSelectorEvaluator {

    private static final int MAX_CACHED = 1_000;

    private final Map<String, DeviceSelector> compiled =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, DeviceSelector> eldest) {
                    return size() > MAX_CACHED;
                }
            };

    /**
     * Returns whether both the class and the request select the device.
     *
     * @param claim the claim's name, for error messages
     * @param searchBudget the budget charged for evaluation
     * @throws InvalidDeviceRequestException if an expression fails
     */
    boolean select(
            PooledDevice device,
            DeviceClass deviceClass,
            ParsedDeviceRequest requestedDevices,
            String claim,
            DeviceSearchBudget searchBudget) {
        return all(
                        device,
                        deviceClass.getSpec().getSelectors(),
                        "class " + deviceClass.getMetadata().getName(),
                        searchBudget)
                && all(device, requestedDevices.selectors(), "claim " + claim, searchBudget);
    }

    private boolean all(
            PooledDevice device,
            List<io.fabric8.kubernetes.api.model.resource.v1.DeviceSelector> selectors,
            String whose,
            DeviceSearchBudget searchBudget) {
        for (int i = 0; i < selectors.size(); i++) {
            var cel = selectors.get(i).getCel();
            if (cel == null) {
                throw new InvalidDeviceRequestException(
                        "%s: selector #%d: CEL expression empty (unsupported selector type?)"
                                .formatted(whose, i));
            }
            var selector = compile(cel.getExpression(), whose, i);
            try {
                if (!device.isSelectedBy(cel.getExpression(), selector, searchBudget)) {
                    return false;
                }
            } catch (DeviceSelectorException failure) {
                throw new InvalidDeviceRequestException(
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
            throw new InvalidDeviceRequestException(
                    "%s: selector #%d: CEL compile error: %s"
                            .formatted(whose, index, failure.getMessage()));
        }
    }
}
