package dev.kaptan.cel.library;

import dev.kaptan.cel.value.NamedValue;

import java.util.EnumMap;
import java.util.Map;

/**
 * A question about rights that an expression puts together, {@code
 * authorizer.group('apps').resource('deployments').check('create')}.
 *
 * @param typeName the step that has been reached, a type of the language
 */
public record AccessCheck(Asker asker, String typeName, Map<Part, String> parts)
        implements NamedValue {

    public static final String AUTHORIZER = "kubernetes.authorization.Authorizer";
    public static final String RESOURCE = "kubernetes.authorization.ResourceCheck";
    static final String GROUP = "kubernetes.authorization.GroupCheck";
    static final String PATH = "kubernetes.authorization.PathCheck";

    /** What an expression may say of the question. */
    public enum Part {
        /** The name of the user who is asked about instead of that of the request. */
        SERVICE_ACCOUNT(AUTHORIZER),
        /** For requests that are not about resources. */
        PATH(AccessCheck.PATH),
        GROUP(AccessCheck.GROUP),
        RESOURCE(AccessCheck.RESOURCE),
        SUBRESOURCE(AccessCheck.RESOURCE),
        NAMESPACE(AccessCheck.RESOURCE),
        NAME(AccessCheck.RESOURCE),
        /** What a list is restricted to, as in a request (KEP-4601). */
        FIELD_SELECTOR(AccessCheck.RESOURCE),
        LABEL_SELECTOR(AccessCheck.RESOURCE);

        final String step;

        Part(String step) {
            this.step = step;
        }
    }

    /** Answers questions about rights. */
    @FunctionalInterface
    public interface Asker {
        Decision ask(AccessCheck check, String verb);
    }

    /** The answer. */
    public record Decision(boolean allowed, String reason) implements NamedValue {
        static final String TYPE = "kubernetes.authorization.Decision";

        @Override
        public String typeName() {
            return TYPE;
        }
    }

    public AccessCheck {
        parts = Map.copyOf(parts);
    }

    /** The value of the variable {@code authorizer}. */
    public static AccessCheck authorizer(Asker asker) {
        return new AccessCheck(asker, AUTHORIZER, Map.of());
    }

    /** Empty where the expression does not say it. */
    public String get(Part part) {
        return parts.getOrDefault(part, "");
    }

    /** The next step, which says one thing more. */
    public AccessCheck with(Part part, String value) {
        var all = new EnumMap<Part, String>(Part.class);
        all.putAll(parts);
        all.put(part, value);
        return new AccessCheck(asker, part.step, all);
    }
}
