package dev.kaptan.cel.library;

import dev.kaptan.api.model.custom.value.OpenApiValueFormats;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.cel.value.NamedTypeValue;
import dev.kaptan.cel.value.OptionalValue;
import dev.kaptan.helpers.net.GoUrl;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The CEL {@code format} library, as in {@code format.dns1123Label().validate(self)}. Validation
 * returns an optional list of errors.
 */
final class NamedFormatFunctions {

    private record NamedFormat(String name, Function<String, List<String>> check)
            implements NamedTypeValue {
        @Override
        public String typeName() {
            return TYPE;
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static final String TYPE = "kubernetes.NamedFormat";
    private static final Pattern UUID =
            Pattern.compile("(?i)[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}");

    private static final Map<String, Function<String, List<String>>> CHECKS = checks();

    private NamedFormatFunctions() {}

    private static Map<String, Function<String, List<String>>> checks() {
        var checks = new LinkedHashMap<String, Function<String, List<String>>>();
        checks.put("dns1123Label", NameValidation::dnsLabel);
        checks.put("dns1123Subdomain", NameValidation::dnsSubdomain);
        checks.put("dns1035Label", NameValidation::dns1035Label);
        checks.put("qualifiedName", NameValidation::qualifiedName);
        checks.put("dns1123LabelPrefix", text -> NameValidation.dnsLabel(maskTrailingDash(text)));
        checks.put(
                "dns1123SubdomainPrefix",
                text -> NameValidation.dnsSubdomain(maskTrailingDash(text)));
        checks.put(
                "dns1035LabelPrefix", text -> NameValidation.dns1035Label(maskTrailingDash(text)));
        checks.put("labelValue", NameValidation::labelValue);
        checks.put("uri", NamedFormatFunctions::uri);
        checks.put(
                "uuid",
                text ->
                        errorUnless(
                                UUID.matcher(text).matches(), "does not match the UUID format"));
        checks.put("byte", text -> errorUnless(base64(text), "invalid base64"));
        checks.put("date", text -> errorUnless(date(text), "invalid date"));
        checks.put(
                "datetime",
                text -> errorUnless(OpenApiValueFormats.isDateTime(text), "invalid datetime"));
        return checks;
    }

    static void addTo(FunctionLibrary library) {
        CHECKS.forEach((name, check) -> {
            var format = new NamedFormat(name, check);
            library.add("format." + name, (in, budget) -> format, "() " + TYPE);
        });
        library.add(
                "format.named",
                (in, budget) -> named(StringFunctions.text(in[0])),
                "(string) optional(" + TYPE + ")");
        library.add(
                "validate",
                NamedFormatFunctions::validate,
                TYPE + ".(string) optional(list(string))");
    }

    private static OptionalValue named(String name) {
        var check = CHECKS.get(name);
        return check == null ? OptionalValue.NONE : OptionalValue.of(new NamedFormat(name, check));
    }

    private static Object validate(Object[] in, dev.kaptan.cel.value.CostBudget budget) {
        List<String> wrong = ((NamedFormat) in[0]).check().apply(StringFunctions.text(in[1]));
        return wrong.isEmpty()
                ? OptionalValue.NONE
                : OptionalValue.of(new ArrayList<Object>(wrong));
    }

    private static List<String> errorUnless(boolean valid, String wrong) {
        return valid ? List.of() : List.of(wrong);
    }

    /**
     * Replaces a trailing hyphen with a letter, because a {@code generateName} prefix may end with
     * one.
     */
    private static String maskTrailingDash(String text) {
        return text.length() > 1 && text.endsWith("-")
                ? text.substring(0, text.length() - 1) + "a"
                : text;
    }

    private static List<String> uri(String text) {
        try {
            GoUrl.parseRequestUri(text);
            return List.of();
        } catch (IllegalArgumentException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    private static boolean base64(String text) {
        try {
            Base64.getDecoder().decode(text);
            return !text.isEmpty() && text.length() % 4 == 0;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private static boolean date(String text) {
        try {
            LocalDate.parse(text);
            return text.length() == 10;
        } catch (DateTimeException malformed) {
            return false;
        }
    }
}
