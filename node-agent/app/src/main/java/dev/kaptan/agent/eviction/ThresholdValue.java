package dev.kaptan.agent.eviction;

import io.fabric8.kubernetes.api.model.Quantity;

/**
 * An amount, such as {@code 100Mi}, or a part of a whole, such as {@code 10%}.
 *
 * @param amount 0 where a part is given
 * @param part between 0 and 1
 */
record ThresholdValue(long amount, double part) {
    static final ThresholdValue NOTHING = new ThresholdValue(0, 0);

    static ThresholdValue parse(String text) {
        if (text.endsWith("%")) {
            return new ThresholdValue(0, Double.parseDouble(text.substring(0, text.length() - 1)) / 100);
        }
        return new ThresholdValue(Quantity.getAmountInBytes(Quantity.parse(text)).longValue(), 0);
    }

    long of(long whole) {
        return amount > 0 ? amount : (long) (whole * part);
    }
}
