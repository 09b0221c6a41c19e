package dev.kaptan.cel.library;

import dev.kaptan.cel.value.CelException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** All functions by their names, and the signatures of those that are not standard. */
public final class Library {

    /**
     * How a function may be called.
     *
     * @param signature {@code string.(int) bool} for members, {@code (string) bool} for others; one
     *     capital letter stands for any type
     */
    public record Declaration(String function, String signature) {}

    private record Implementation(@Nullable Class<?> receiver, Function function) {
        boolean takes(Object[] arguments) {
            return receiver == null || arguments.length > 0 && receiver.isInstance(arguments[0]);
        }
    }

    private static final class Holder {
        static final Library KUBERNETES = new Library();
    }

    private final Map<String, List<Implementation>> implementations = new HashMap<>();
    private final List<Declaration> declarations = new ArrayList<>();

    private Library() {
        Operators.addTo(this);
        Conversions.addTo(this);
        Times.addTo(this);
        Strings.addTo(this);
        Format.addTo(this);
        Regexes.addTo(this);
        Lists.addTo(this);
        Maps.addTo(this);
        Sets.addTo(this);
        Optionals.addTo(this);
        Quantities.addTo(this);
        Addresses.addTo(this);
        Urls.addTo(this);
        Versions.addTo(this);
        NamedFormats.addTo(this);
        Authorization.addTo(this);
        add("jsonpatch.escapeKey", (in, budget) -> escapeKey(Strings.text(in[0])));
    }

    /** The functions of Kubernetes 1.36. */
    public static Library kubernetes() {
        return Holder.KUBERNETES;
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
    public @Nullable Function find(String name) {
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
    void add(String name, Function function, String... signatures) {
        on(null, name, function, signatures);
    }

    /** Adds a function that others of its name may stand beside, for one type of first argument. */
    void on(@Nullable Class<?> receiver, String name, Function function, String... signatures) {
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
