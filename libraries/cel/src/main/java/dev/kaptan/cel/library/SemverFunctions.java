package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CelException;

import java.util.function.IntFunction;

/** The CEL functions for semantic versions. */
final class SemverFunctions {

    private static final String TYPE = "kubernetes.Semver";

    private SemverFunctions() {}

    static void addTo(FunctionLibrary library) {
        library.add(
                "semver",
                (in, budget) -> convert(in),
                "(string) " + TYPE,
                "(string, bool) " + TYPE);
        library.add(
                "isSemver", (in, budget) -> isVersion(in), "(string) bool", "(string, bool) bool");
        library.add("major", (in, budget) -> of(in[0]).major(), TYPE + ".() int");
        library.add("minor", (in, budget) -> of(in[0]).minor(), TYPE + ".() int");
        library.add("patch", (in, budget) -> of(in[0]).patch(), TYPE + ".() int");
        order(library, "isGreaterThan", "bool", order -> order > 0);
        order(library, "isLessThan", "bool", order -> order < 0);
        order(library, "compareTo", "int", order -> (long) Integer.signum(order));
    }

    private static void order(
            FunctionLibrary library, String name, String result, IntFunction<Object> response) {
        library.addForReceiver(
                SemanticVersion.class,
                name,
                (in, budget) -> response.apply(of(in[0]).compareTo(of(in[1]))),
                TYPE + ".(" + TYPE + ") " + result);
    }

    private static SemanticVersion of(Object value) {
        return (SemanticVersion) value;
    }

    private static SemanticVersion convert(Object[] in) {
        try {
            return SemanticVersion.parse(normalized(in));
        } catch (IllegalArgumentException e) {
            throw new CelException(String.valueOf(e.getMessage()));
        }
    }

    private static boolean isVersion(Object[] in) {
        try {
            SemanticVersion.parse(normalized(in));
            return true;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private static String normalized(Object[] in) {
        boolean lenient = in.length > 1 && (Boolean) in[1];
        return lenient
                ? SemanticVersion.normalize(StringFunctions.text(in[0]))
                : StringFunctions.text(in[0]);
    }
}
