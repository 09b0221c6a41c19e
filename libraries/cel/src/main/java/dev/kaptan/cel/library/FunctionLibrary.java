package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CelException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The registry of CEL function implementations. It also holds the signatures of the functions that
 * are not part of standard CEL.
 */
public final class FunctionLibrary {

    /**
     * One overload of a function.
     *
     * @param signature {@code string.(int) bool} for a member function, {@code (string) bool} for a
     *     global one; a single capital letter is a type parameter
     */
    public record Declaration(String function, String signature) {}

    private record Implementation(@Nullable Class<?> receiver, LibraryFunction function) {
        boolean accepts(Object[] arguments) {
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

    /** Returns the library of CEL functions that Kubernetes 1.36 provides. */
    public static FunctionLibrary kubernetes() {
        return LibraryHolder.KUBERNETES;
    }

    /** Returns the signatures that are not part of standard CEL. */
    public List<Declaration> declarations() {
        return List.copyOf(declarations);
    }

    /** Returns the signatures of the functions that only MutatingAdmissionPolicies can use. */
    public static List<Declaration> patchDeclarations() {
        return List.of(new Declaration("jsonpatch.escapeKey", "(string) string"));
    }

    /** Escapes a key for a JSON pointer (RFC 6901). */
    private static String escapeKey(String key) {
        return key.replace("~", "~0").replace("/", "~1");
    }

    /** Returns a function's implementation, or null if there is none with this name. */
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
                        .filter(candidate -> candidate.accepts(arguments))
                        .findFirst()
                        .orElseThrow(CelException::noSuchOverload)
                        .function()
                        .call(arguments, budget);
    }

    /** Registers a function that is called regardless of the type of its first argument. */
    void add(String name, LibraryFunction function, String... signatures) {
        addForReceiver(null, name, function, signatures);
    }

    /**
     * Registers an overload that is called if the first argument is of the {@code receiver} class.
     */
    void addForReceiver(
            @Nullable Class<?> receiver,
            String name,
            LibraryFunction function,
            String... signatures) {
        implementations
                .computeIfAbsent(name, absent -> new ArrayList<>())
                .add(new Implementation(receiver, function));
        for (String signature : signatures) {
            declare(name, signature);
        }
    }

    /** Declares a function that the evaluator implements itself. */
    void declare(String name, String signature) {
        declarations.add(new Declaration(name, signature));
    }
}
