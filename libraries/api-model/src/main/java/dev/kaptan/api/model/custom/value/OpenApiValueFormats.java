package dev.kaptan.api.model.custom.value;

import com.google.re2j.Pattern;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The OpenAPI formats that upstream validates. Each accepts the same values as upstream's library,
 * which can be surprising: {@code 1 hour} is a duration, and {@code a.b} is not a hostname.
 */
public final class OpenApiValueFormats {

    private static final Set<String> INTEGER_FORMATS = Set.of("int32", "int64");
    private static final Set<String> NUMBER_FORMATS = Set.of("float", "double");

    private static final String UUID = "(?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?%s[0-9a-f]{3}-?%s";
    private static final String LAST = "[0-9a-f]{3}-?[0-9a-f]{12}$";
    private static final String BYTE_OF_COLOR = "\\s*(\\d|[1-9]\\d|1\\d\\d|2[0-4]\\d|25[0-5])\\s*";

    /** The string format checks. As upstream, they are keyed by format name without dashes. */
    private static final Map<String, Predicate<String>> STRING_FORMATS =
            Map.ofEntries(
                    Map.entry("bsonobjectid", pattern("^[0-9a-fA-F]{24}$")),
                    Map.entry("byte", OpenApiValueFormats::isBase64),
                    Map.entry("cidr", text -> IpPrefix.parseLenient(text) != null),
                    Map.entry("creditcard", CheckDigitFormats::isCreditCard),
                    Map.entry("date", OpenApiValueFormats::isDate),
                    Map.entry("datetime", OpenApiValueFormats::isDateTime),
                    Map.entry("duration", DurationFormat::isDuration),
                    Map.entry("email", UriEmailHostnameFormats::isEmail),
                    Map.entry("hexcolor", pattern("^#?([0-9a-fA-F]{3}|[0-9a-fA-F]{6})$")),
                    Map.entry("hostname", UriEmailHostnameFormats::isHostname),
                    Map.entry(
                            "ipv4",
                            text ->
                                    text.contains(".")
                                            && IpPrefix.parseLenient(text + "/0") != null),
                    Map.entry("ipv6", IpAddress::isIpv6),
                    Map.entry(
                            "isbn",
                            text ->
                                    CheckDigitFormats.isIsbn10(text)
                                            || CheckDigitFormats.isIsbn13(text)),
                    Map.entry("isbn10", CheckDigitFormats::isIsbn10),
                    Map.entry("isbn13", CheckDigitFormats::isIsbn13),
                    Map.entry("k8slongname", text -> NameValidation.dnsSubdomain(text).isEmpty()),
                    Map.entry("k8sshortname", text -> NameValidation.dnsLabel(text).isEmpty()),
                    Map.entry("mac", OpenApiValueFormats::isMac),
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
                    Map.entry("uri", UriEmailHostnameFormats::isUri),
                    Map.entry("uuid", pattern(UUID.formatted("[0-9a-f]", "[0-9a-f]") + LAST)),
                    Map.entry("uuid3", pattern(UUID.formatted("3", "[0-9a-f]") + LAST)),
                    Map.entry("uuid4", pattern(UUID.formatted("4", "[89ab]") + LAST)),
                    Map.entry("uuid5", pattern(UUID.formatted("5", "[89ab]") + LAST)));

    private static final Pattern TIME =
            Pattern.compile("^([01]\\d|2[0-3]):[0-5]\\d:[0-5]\\d(.\\d+)?(z|[+-]\\d{2}:\\d{2})$");

    private OpenApiValueFormats() {}

    private static Predicate<String> pattern(String pattern) {
        Pattern compiled = Pattern.compile(pattern);
        return text -> compiled.matcher(text).find();
    }

    /** Returns whether the format is validated for this type. Other formats are ignored. */
    public static boolean isKnown(String type, String format) {
        return switch (type) {
            case "integer" -> INTEGER_FORMATS.contains(format);
            case "number" -> NUMBER_FORMATS.contains(format);
            default -> STRING_FORMATS.containsKey(format.replace("-", ""));
        };
    }

    static boolean matches(String format, String text) {
        Predicate<String> rule = STRING_FORMATS.get(format.replace("-", ""));
        return rule == null || rule.test(text);
    }

    private static boolean isBase64(String text) {
        if (text.isEmpty() || text.length() % 4 != 0) {
            return false;
        }
        String digits = text.replaceFirst("={1,2}$", "");
        return digits.chars()
                .allMatch(c -> c < 128 && Character.isLetterOrDigit(c) || c == '+' || c == '/');
    }

    private static boolean isDate(String text) {
        try {
            return text.length() == "2006-01-02".length()
                    && LocalDate.parse(text).toString().equals(text);
        } catch (DateTimeException e) {
            return false;
        }
    }

    public static boolean isDateTime(String text) {
        String[] parts = text.toLowerCase(Locale.ROOT).split("t", -1);
        return parts.length >= 2 && isDate(parts[0]) && TIME.matcher(parts[1]).find();
    }

    /**
     * Returns whether the text is a MAC address of 6, 8 or 20 bytes, without separators or in
     * groups of two or four hex digits.
     */
    private static boolean isMac(String text) {
        String hex = text.replaceAll("[:.-]", "");
        if (!hex.matches("[0-9a-fA-F]+") || !Set.of(12, 16, 40).contains(hex.length())) {
            return false;
        }
        if (hex.equals(text)) {
            return true;
        }
        int group = text.contains(".") ? 4 : 2;
        String separator = text.substring(group, group + 1);
        String expected = hex.replaceAll("(.{" + group + "})(?!$)", "$1" + separator);
        return ":-.".contains(separator) && expected.equals(text);
    }
}
