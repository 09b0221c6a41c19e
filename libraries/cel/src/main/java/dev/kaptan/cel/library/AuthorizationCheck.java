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
public record AuthorizationCheck(CheckAuthorizer asker, String typeName, Map<Attribute, String> parts)
        implements NamedValue {

    public static final String AUTHORIZER = "kubernetes.authorization.Authorizer";
    public static final String RESOURCE = "kubernetes.authorization.ResourceCheck";
    static final String GROUP = "kubernetes.authorization.GroupCheck";
    static final String PATH = "kubernetes.authorization.PathCheck";

    /** What an expression may say of the question. */
    public enum Attribute {
        /** The name of the user who is asked about instead of that of the request. */
        SERVICE_ACCOUNT(AUTHORIZER),
        /** For requests that are not about resources. */
        PATH(AuthorizationCheck.PATH),
        GROUP(AuthorizationCheck.GROUP),
        RESOURCE(AuthorizationCheck.RESOURCE),
        SUBRESOURCE(AuthorizationCheck.RESOURCE),
        NAMESPACE(AuthorizationCheck.RESOURCE),
        NAME(AuthorizationCheck.RESOURCE),
        /** What a list is restricted to, as in a request (KEP-4601). */
        FIELD_SELECTOR(AuthorizationCheck.RESOURCE),
        LABEL_SELECTOR(AuthorizationCheck.RESOURCE);

        final String step;

        Attribute(String step) {
            this.step = step;
        }
    }

    /** Answers questions about rights. */
    @FunctionalInterface
    public interface CheckAuthorizer {
        Decision ask(AuthorizationCheck check, String verb);
    }

    /** The answer. */
    public record Decision(boolean allowed, String reason) implements NamedValue {
        static final String TYPE = "kubernetes.authorization.Decision";

        @Override
        public String typeName() {
            return TYPE;
        }
    }

    public AuthorizationCheck {
        parts = Map.copyOf(parts);
    }

    /** The value of the variable {@code authorizer}. */
    public static AuthorizationCheck authorizer(CheckAuthorizer asker) {
        return new AuthorizationCheck(asker, AUTHORIZER, Map.of());
    }

    /** Empty where the expression does not say it. */
    public String get(Attribute part) {
        return parts.getOrDefault(part, "");
    }

    /** The next step, which says one thing more. */
    public AuthorizationCheck with(Attribute part, String value) {
        var all = new EnumMap<Attribute, String>(Attribute.class);
        all.putAll(parts);
        all.put(part, value);
        return new AuthorizationCheck(asker, part.step, all);
    }
}
