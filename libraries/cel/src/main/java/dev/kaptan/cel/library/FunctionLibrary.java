package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CelException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** All functions by their names, and the signatures of those that are not standard. */
public final class FunctionLibrary {

    /**
     * How a function may be called.
     *
     * @param signature {@code string.(int) bool} for members, {@code (string) bool} for others; one
     *     capital letter stands for any type
     */
    public record Declaration(String function, String signature) {}

    private record Implementation(@Nullable Class<?> receiver, LibraryFunction function) {
        boolean takes(Object[] arguments) {
            return receiver == null || arguments.length > 0 && receiver.isInstance(arguments[0]);
        }
    }

    private static final class LibraryHolder {
        static final FunctionLibrary KUBERNETES = new FunctionLibrary();
    }

    private final Map<String, List<Implementation>> implementations = new HashMap<>();
    private final List<Declaration> declarations = new ArrayList<>();

    private FunctionLibrary() {
        Operators.addTo(this);
        ConversionFunctions.addTo(this);
        TimeFunctions.addTo(this);
        StringFunctions.addTo(this);
        FormatFunction.addTo(this);
        RegexFunctions.addTo(this);
        ListFunctions.addTo(this);
        MapInsertFunction.addTo(this);
        SetFunctions.addTo(this);
        OptionalFunctions.addTo(this);
        QuantityFunctions.addTo(this);
        IpFunctions.addTo(this);
        UrlFunctions.addTo(this);
        SemverFunctions.addTo(this);
        NamedFormatFunctions.addTo(this);
        AuthorizerFunctions.addTo(this);
        add("jsonpatch.escapeKey", (in, budget) -> escapeKey(StringFunctions.text(in[0])));
    }

    /** The functions of Kubernetes 1.36. */
    public static FunctionLibrary kubernetes() {
        return LibraryHolder.KUBERNETES;
    }

    /** The signatures that the language itself does not bring. */
    public List<Declaration> declarations() {
        return List.copyOf(declarations);
    }

    /** The signatures of functions that only expressions about patches have. */
    public static List<Declaration> ofPatches() {
        return List.of(new Declaration("jsonpatch.escapeKey", "(string) string"));
    }

    /** A key as a part of a JSON pointer (RFC 6901). */
    private static String escapeKey(String key) {
        return key.replace("~", "~0").replace("/", "~1");
    }

    /** What a function does; null where there is none of this name. */
    public @Nullable LibraryFunction find(String name) {
        List<Implementation> candidates = implementations.get(name);
        if (candidates == null) {
            return null;
        }
        if (candidates.size() == 1) {
            return candidates.getFirst().function();
        }
        return (arguments, budget) ->
                candidates.stream()
                        .filter(candidate -> candidate.takes(arguments))
                        .findFirst()
                        .orElseThrow(CelException::noSuchOverload)
                        .function()
                        .call(arguments, budget);
    }

    /** Adds a function for every type of first argument. */
    void add(String name, LibraryFunction function, String... signatures) {
        on(null, name, function, signatures);
    }

    /** Adds a function that others of its name may stand beside, for one type of first argument. */
    void on(@Nullable Class<?> receiver, String name, LibraryFunction function, String... signatures) {
        implementations
                .computeIfAbsent(name, absent -> new ArrayList<>())
                .add(new Implementation(receiver, function));
        for (String signature : signatures) {
            declare(name, signature);
        }
    }

    /** Adds the signature of a function that the evaluator itself carries out. */
    void declare(String name, String signature) {
        declarations.add(new Declaration(name, signature));
    }
}
