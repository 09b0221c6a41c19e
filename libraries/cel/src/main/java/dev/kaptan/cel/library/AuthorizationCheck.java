package dev.kaptan.cel.library;

import dev.kaptan.cel.value.NamedTypeValue;

import java.util.EnumMap;
import java.util.Map;

/**
 * An authorization check that a CEL expression builds, such as {@code
 * authorizer.group('apps').resource('deployments').check('create')}.
 *
 * @param typeName the CEL type of the current builder step
 */
public record AuthorizationCheck(
        CheckAuthorizer authorizer, String typeName, Map<Attribute, String> parts)
        implements NamedTypeValue {

    public static final String AUTHORIZER = "kubernetes.authorization.Authorizer";
    public static final String RESOURCE = "kubernetes.authorization.ResourceCheck";
    static final String GROUP = "kubernetes.authorization.GroupCheck";
    static final String PATH = "kubernetes.authorization.PathCheck";

    /** The attributes that an expression can set on a check. */
    public enum Attribute {
        /** The service account to check instead of the requesting user. */
        SERVICE_ACCOUNT(AUTHORIZER),
        /** The path of a non-resource request. */
        PATH(AuthorizationCheck.PATH),
        GROUP(AuthorizationCheck.GROUP),
        RESOURCE(AuthorizationCheck.RESOURCE),
        SUBRESOURCE(AuthorizationCheck.RESOURCE),
        NAMESPACE(AuthorizationCheck.RESOURCE),
        NAME(AuthorizationCheck.RESOURCE),
        /** The field selector of a list request (KEP-4601). */
        FIELD_SELECTOR(AuthorizationCheck.RESOURCE),
        LABEL_SELECTOR(AuthorizationCheck.RESOURCE);

        final String step;

        Attribute(String step) {
            this.step = step;
        }
    }

    /** Decides authorization checks. */
    @FunctionalInterface
    public interface CheckAuthorizer {
        Decision authorize(AuthorizationCheck check, String verb);
    }

    /** The result of an authorization check. */
    public record Decision(boolean allowed, String reason) implements NamedTypeValue {
        static final String TYPE = "kubernetes.authorization.Decision";

        @Override
        public String typeName() {
            return TYPE;
        }
    }

    public AuthorizationCheck {
        parts = Map.copyOf(parts);
    }

    /** Returns the value of the {@code authorizer} variable. */
    public static AuthorizationCheck authorizer(CheckAuthorizer authorizer) {
        return new AuthorizationCheck(authorizer, AUTHORIZER, Map.of());
    }

    /** Returns an attribute, or an empty string if it is unset. */
    public String get(Attribute attribute) {
        return parts.getOrDefault(attribute, "");
    }

    /** Returns a copy with the attribute set and the CEL type of the next builder step. */
    public AuthorizationCheck with(Attribute attribute, String value) {
        var all = new EnumMap<Attribute, String>(Attribute.class);
        all.putAll(parts);
        all.put(attribute, value);
        return new AuthorizationCheck(authorizer, attribute.step, all);
    }
}
