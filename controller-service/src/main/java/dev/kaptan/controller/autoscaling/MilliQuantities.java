package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.Quantity;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * Converts quantities to and from integer milli-units, which upstream's autoscaler uses for its
 * calculations.
 */
final class MilliQuantities {
    private static final String[] UNITS = {"m", "", "k", "M", "G", "T", "P", "E"};

    private MilliQuantities() {}

    /** Converts a quantity to milli-units, rounding up like upstream's {@code MilliValue}. */
    static long milli(Quantity quantity) {
        return quantity.getNumericalAmount()
                .multiply(BigDecimal.valueOf(1000))
                .setScale(0, RoundingMode.CEILING)
                .longValue();
    }

    /** Converts milli-units to a quantity, in the largest unit that leaves no fraction. */
    static Quantity ofMilli(long milli) {
        int unit = 0;
        while (milli != 0 && milli % 1000 == 0 && unit < UNITS.length - 1) {
            milli /= 1000;
            unit++;
        }
        return milli == 0 ? new Quantity("0") : new Quantity(Long.toString(milli), UNITS[unit]);
    }
}
