package dev.kaptan.agent.pressure;

import io.fabric8.kubernetes.api.model.Quantity;

/**
 * An amount, such as {@code 100Mi}, or a part of a whole, such as {@code 10%}.
 *
 * @param amount 0 where a part is given
 * @param part between 0 and 1
 */
record Share(long amount, double part) {
    static final Share NOTHING = new Share(0, 0);

    static Share parse(String text) {
        if (text.endsWith("%")) {
            return new Share(0, Double.parseDouble(text.substring(0, text.length() - 1)) / 100);
        }
        return new Share(Quantity.getAmountInBytes(Quantity.parse(text)).longValue(), 0);
    }

    long of(long whole) {
        return amount > 0 ? amount : (long) (whole * part);
    }
}
