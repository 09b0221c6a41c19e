package dev.kaptan.agent.eviction;

import io.fabric8.kubernetes.api.model.Quantity;

/**
 * An absolute quantity, such as {@code 100Mi}, or a percentage, such as {@code 10%}.
 *
 * @param amount the absolute quantity, or 0 for a percentage
 * @param fraction the percentage as a value between 0 and 1
 */
record ThresholdValue(long amount, double fraction) {
    static final ThresholdValue ZERO = new ThresholdValue(0, 0);

    static ThresholdValue parse(String text) {
        if (text.endsWith("%")) {
            return new ThresholdValue(
                    0, Double.parseDouble(text.substring(0, text.length() - 1)) / 100);
        }
        return new ThresholdValue(Quantity.getAmountInBytes(Quantity.parse(text)).longValue(), 0);
    }

    long of(long capacity) {
        return amount > 0 ? amount : (long) (capacity * fraction);
    }
}
