package dev.kaptan.cel.library;

import dev.kaptan.cel.value.NamedTypeValue;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A <a href="https://semver.org/spec/v2.0.0.html">Semantic Versioning 2.0.0</a> version. Build
 * metadata is ignored.
 *
 * @param preRelease the identifiers after the hyphen
 */
public record SemanticVersion(long major, long minor, long patch, List<String> preRelease)
        implements Comparable<SemanticVersion>, NamedTypeValue {

    private static final Pattern NUMBER = Pattern.compile("[0-9]+");
    private static final Pattern IDENTIFIER = Pattern.compile("[0-9A-Za-z-]+");
    private static final int MAX_DIGITS = 18;

    public SemanticVersion {
        preRelease = List.copyOf(preRelease);
    }

    /**
     * Parses a version.
     *
     * @throws IllegalArgumentException with upstream's message if the text is invalid
     */
    public static SemanticVersion parse(String text) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("Version string empty");
        }
        String[] core = text.split("\\.", 3);
        if (core.length != 3) {
            throw new IllegalArgumentException("No Major.Minor.Patch elements found");
        }
        long major = number(core[0], "major");
        long minor = number(core[1], "minor");
        String withoutBuild = core[2].split("\\+", 2)[0];
        String[] parts = withoutBuild.split("-", 2);
        long patch = number(parts[0], "patch");
        if (core[2].contains("+")) {
            identifiers(core[2].split("\\+", 2)[1], "Build meta data is empty", "build meta data");
        }
        return new SemanticVersion(
                major,
                minor,
                patch,
                parts.length == 1
                        ? List.of()
                        : preRelease(identifiers(parts[1], "Prerelease is empty", "prerelease")));
    }

    private static long number(String text, String name) {
        if (!NUMBER.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "Invalid character(s) found in " + name + " number \"" + text + "\"");
        }
        if (text.length() > 1 && text.startsWith("0")) {
            throw new IllegalArgumentException(
                    capital(name) + " number must not contain leading zeroes \"" + text + "\"");
        }
        if (text.length() > MAX_DIGITS) {
            throw new IllegalArgumentException(
                    "strconv.ParseUint: parsing \"" + text + "\": value out of range");
        }
        return Long.parseLong(text);
    }

    private static String capital(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private static List<String> identifiers(String text, String empty, String name) {
        List<String> identifiers = List.of(text.split("\\.", -1));
        for (String identifier : identifiers) {
            if (identifier.isEmpty()) {
                throw new IllegalArgumentException(empty);
            }
            if (!IDENTIFIER.matcher(identifier).matches()) {
                throw new IllegalArgumentException(
                        "Invalid character(s) found in " + name + " \"" + identifier + "\"");
            }
        }
        return identifiers;
    }

    private static List<String> preRelease(List<String> identifiers) {
        for (String identifier : identifiers) {
            if (identifier.length() > 1
                    && identifier.startsWith("0")
                    && NUMBER.matcher(identifier).matches()) {
                throw new IllegalArgumentException(
                        "Numeric PreRelease version must not contain leading zeroes \""
                                + identifier
                                + "\"");
            }
        }
        return identifiers;
    }

    /** Normalizes a lenient version, such as {@code v1.02} to {@code 1.2.0}. */
    static String normalize(String text) {
        String trimmed = text.startsWith("v") ? text.substring(1) : text;
        String[] parts = trimmed.split("\\.", 3);
        for (int index = 0; index < parts.length; index++) {
            String stripped = parts[index].replaceFirst("^0+(?=[0-9])", "");
            parts[index] = stripped;
        }
        if (parts.length < 3) {
            String last = parts[parts.length - 1];
            if (last.contains("+") || last.contains("-")) {
                return trimmed;
            }
            return String.join(".", parts) + ".0".repeat(3 - parts.length);
        }
        return String.join(".", parts);
    }

    @Override
    public int compareTo(SemanticVersion other) {
        int core = Long.compare(major, other.major);
        core = core != 0 ? core : Long.compare(minor, other.minor);
        core = core != 0 ? core : Long.compare(patch, other.patch);
        if (core != 0 || preRelease.isEmpty() || other.preRelease.isEmpty()) {
            return core != 0
                    ? core
                    : Boolean.compare(preRelease.isEmpty(), other.preRelease.isEmpty());
        }
        for (int i = 0; i < Math.min(preRelease.size(), other.preRelease.size()); i++) {
            int order = compareIdentifiers(preRelease.get(i), other.preRelease.get(i));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(preRelease.size(), other.preRelease.size());
    }

    private static int compareIdentifiers(String one, String other) {
        boolean number = NUMBER.matcher(one).matches();
        boolean otherNumber = NUMBER.matcher(other).matches();
        if (number && otherNumber && one.length() != other.length()) {
            return Integer.compare(one.length(), other.length());
        }
        return number == otherNumber ? one.compareTo(other) : number ? -1 : 1;
    }

    @Override
    public String typeName() {
        return "kubernetes.Semver";
    }
}
