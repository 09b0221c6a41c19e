package dev.kaptan.api.model.validation;

/** Validates fields that hold a count or a percentage, such as {@code maxUnavailable}. */
public final class IntOrPercentValidation {
    private IntOrPercentValidation() {}

    public static boolean isZero(Field amount) {
        return amount.value().isNumber() ? amount.number() == 0 : amount.is("0%");
    }

    public static void validate(Field amount, boolean atMost100Percent) {
        String text = amount.text();
        if (amount.value().isNumber()) {
            amount.requireNonNegative();
        } else if (!text.matches("[0-9]+%")) {
            amount.invalid(
                    text,
                    "a valid percent string must be a numeric string followed by an ending '%'"
                            + " (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')");
        } else {
            amount.invalidIf(
                    atMost100Percent && text.length() > 3 && !text.equals("100%"),
                    "must not be greater than 100%");
        }
    }
}
