package dev.kaptan.api.model.custom.value;

import com.google.re2j.Pattern;

/** Checks the ISBN and credit card formats, which end with a check digit. */
final class CheckDigitFormats {

    /**
     * Matches the card numbers of Visa, Mastercard, Discover, American Express, Diners Club and
     * JCB.
     */
    private static final Pattern ISSUERS =
            Pattern.compile(
                    "^(4\\d{12}(\\d{3})?|5[1-5]\\d{14}|(6011|65\\d\\d)\\d{12}|3[47]\\d{13}"
                            + "|3(0[0-5]|[68]\\d)\\d{11}|(2131|1800|35\\d{3})\\d{11})$");

    private CheckDigitFormats() {}

    static boolean isCreditCard(String text) {
        String digits = text.replaceAll("[^0-9]", "");
        if (!ISSUERS.matcher(digits).find()) {
            return false;
        }
        int sum = 0;
        for (int i = 0; i < digits.length(); i++) {
            int digit = digits.charAt(digits.length() - 1 - i) - '0';
            int weighted = i % 2 == 0 ? digit : digit * 2;
            sum += weighted > 9 ? weighted - 9 : weighted;
        }
        return sum % 10 == 0;
    }

    static boolean isIsbn10(String text) {
        String digits = text.replaceAll("[\\s-]", "");
        if (!digits.matches("[0-9]{9}[0-9X]")) {
            return false;
        }
        int sum = 0;
        for (int i = 0; i < 10; i++) {
            char c = digits.charAt(i);
            sum += (i + 1) * (c == 'X' ? 10 : c - '0');
        }
        return sum % 11 == 0;
    }

    static boolean isIsbn13(String text) {
        String digits = text.replaceAll("[\\s-]", "");
        if (!digits.matches("[0-9]{13}")) {
            return false;
        }
        int sum = 0;
        for (int i = 0; i < 13; i++) {
            sum += (i % 2 == 0 ? 1 : 3) * (digits.charAt(i) - '0');
        }
        return sum % 10 == 0;
    }
}
