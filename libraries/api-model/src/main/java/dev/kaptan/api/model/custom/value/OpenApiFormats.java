package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.names.NameValidation;
import com.google.re2j.Pattern;


import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The formats that upstream knows. Each takes what the library behind upstream takes, which is more
 * than a reader of its name expects: {@code 1 hour} is a duration, {@code a.b} is no hostname.
 */
public final class OpenApiFormats {

    private static final Set<String> OF_INTEGERS = Set.of("int32", "int64");
    private static final Set<String> OF_NUMBERS = Set.of("float", "double");

    private static final String UUID = "(?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?%s[0-9a-f]{3}-?%s";
    private static final String LAST = "[0-9a-f]{3}-?[0-9a-f]{12}$";
    private static final String BYTE_OF_COLOR = "\\s*(\\d|[1-9]\\d|1\\d\\d|2[0-4]\\d|25[0-5])\\s*";

    /** By their names without dashes, as upstream compares them. */
    private static final Map<String, Predicate<String>> OF_TEXTS =
            Map.ofEntries(
                    Map.entry("bsonobjectid", pattern("^[0-9a-fA-F]{24}$")),
                    Map.entry("byte", OpenApiFormats::base64),
                    Map.entry("cidr", IpFormats::isCidr),
                    Map.entry("creditcard", CheckDigitFormats::isCreditCard),
                    Map.entry("date", OpenApiFormats::date),
                    Map.entry("datetime", OpenApiFormats::dateTime),
                    Map.entry("duration", DurationFormat::isDuration),
                    Map.entry("email", UriFormats::isEmail),
                    Map.entry("hexcolor", pattern("^#?([0-9a-fA-F]{3}|[0-9a-fA-F]{6})$")),
                    Map.entry("hostname", UriFormats::isHostname),
                    Map.entry("ipv4", text -> IpFormats.isAddress(text) && text.contains(".")),
                    Map.entry("ipv6", text -> IpFormats.isAddress(text) && text.contains(":")),
                    Map.entry("isbn", text -> CheckDigitFormats.isIsbn10(text) || CheckDigitFormats.isIsbn13(text)),
                    Map.entry("isbn10", CheckDigitFormats::isIsbn10),
                    Map.entry("isbn13", CheckDigitFormats::isIsbn13),
                    Map.entry("k8slongname", text -> NameValidation.dnsSubdomain(text).isEmpty()),
                    Map.entry("k8sshortname", text -> NameValidation.dnsLabel(text).isEmpty()),
                    Map.entry("mac", OpenApiFormats::mac),
                    Map.entry("password", text -> true),
                    Map.entry(
                            "rgbcolor",
                            pattern(
                                    "^rgb\\("
                                            + String.join(
                                                    ",",
                                                    BYTE_OF_COLOR,
                                                    BYTE_OF_COLOR,
                                                    BYTE_OF_COLOR)
                                            + "\\)$")),
                    Map.entry("ssn", pattern("^\\d{3}[- ]\\d{2}[- ]\\d{4}$")),
                    Map.entry("uri", UriFormats::isUri),
                    Map.entry("uuid", pattern(UUID.formatted("[0-9a-f]", "[0-9a-f]") + LAST)),
                    Map.entry("uuid3", pattern(UUID.formatted("3", "[0-9a-f]") + LAST)),
                    Map.entry("uuid4", pattern(UUID.formatted("4", "[89ab]") + LAST)),
                    Map.entry("uuid5", pattern(UUID.formatted("5", "[89ab]") + LAST)));

    private static final Pattern TIME =
            Pattern.compile("^([01]\\d|2[0-3]):[0-5]\\d:[0-5]\\d(.\\d+)?(z|[+-]\\d{2}:\\d{2})$");

    private OpenApiFormats() {}

    private static Predicate<String> pattern(String pattern) {
        Pattern compiled = Pattern.compile(pattern);
        return text -> compiled.matcher(text).find();
    }

    /** Whether values of a type are checked against a format; other formats mean nothing. */
    public static boolean isKnown(String type, String format) {
        return switch (type) {
            case "integer" -> OF_INTEGERS.contains(format);
            case "number" -> OF_NUMBERS.contains(format);
            default -> OF_TEXTS.containsKey(format.replace("-", ""));
        };
    }

    static boolean matches(String format, String text) {
        Predicate<String> rule = OF_TEXTS.get(format.replace("-", ""));
        return rule == null || rule.test(text);
    }

    private static boolean base64(String text) {
        if (text.isEmpty() || text.length() % 4 != 0) {
            return false;
        }
        String digits = text.replaceFirst("={1,2}$", "");
        return digits.chars()
                .allMatch(c -> c < 128 && Character.isLetterOrDigit(c) || c == '+' || c == '/');
    }

    private static boolean date(String text) {
        try {
            return LocalDate.parse(text).toString().equals(text);
        } catch (DateTimeException e) {
            return false;
        }
    }

    private static boolean dateTime(String text) {
        String[] parts = text.toLowerCase(Locale.ROOT).split("t", -1);
        return parts.length >= 2 && date(parts[0]) && TIME.matcher(parts[1]).find();
    }

    /** Six, eight or twenty bytes: in pairs of digits, or in fours between dots. */
    private static boolean mac(String text) {
        String hex = text.replaceAll("[:.-]", "");
        if (!hex.matches("[0-9a-fA-F]+") || !Set.of(12, 16, 40).contains(hex.length())) {
            return false;
        }
        int group = text.contains(".") ? 4 : 2;
        String separator = text.substring(group, group + 1);
        String expected = hex.replaceAll("(.{" + group + "})(?!$)", "$1" + separator);
        return ":-.".contains(separator) && expected.equals(text);
    }
}
