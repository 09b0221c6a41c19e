package dev.kaptan.agent.spec;

/** Formats amounts as Kubernetes quantities, using the largest unit that gives a whole number. */
public final class QuantityFormatter {
    private static final String[] BINARY = {"", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"};
    private static final String[] DECIMAL = {"", "k", "M", "G", "T", "P", "E"};

    private QuantityFormatter() {}

    /** Formats bytes, such as {@code 2Mi}. */
    public static String binary(long amount) {
        return text(amount, 1024, BINARY);
    }

    /** Formats a count, such as {@code 12k}. */
    public static String decimal(long amount) {
        return text(amount, 1000, DECIMAL);
    }

    private static String text(long amount, int step, String[] units) {
        int unit = 0;
        long rest = amount;
        while (rest != 0 && rest % step == 0 && unit < units.length - 1) {
            rest /= step;
            unit++;
        }
        return rest + units[unit];
    }
}
