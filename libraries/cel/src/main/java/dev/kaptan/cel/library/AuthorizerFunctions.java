package dev.kaptan.cel.library;

import static dev.kaptan.cel.library.AuthorizationCheck.AUTHORIZER;
import static dev.kaptan.cel.library.AuthorizationCheck.GROUP;
import static dev.kaptan.cel.library.AuthorizationCheck.PATH;
import static dev.kaptan.cel.library.AuthorizationCheck.RESOURCE;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.cel.library.AuthorizationCheck.Attribute;
import dev.kaptan.cel.library.AuthorizationCheck.Decision;
import dev.kaptan.cel.value.CelException;

/** The CEL functions of the {@code authorizer} variable. */
final class AuthorizerFunctions {

    private AuthorizerFunctions() {}

    static void addTo(FunctionLibrary library) {
        step(library, "path", Attribute.PATH, AUTHORIZER);
        step(library, "group", Attribute.GROUP, AUTHORIZER);
        step(library, "resource", Attribute.RESOURCE, GROUP);
        step(library, "subresource", Attribute.SUBRESOURCE, RESOURCE);
        step(library, "namespace", Attribute.NAMESPACE, RESOURCE);
        step(library, "name", Attribute.NAME, RESOURCE);
        step(library, "fieldSelector", Attribute.FIELD_SELECTOR, RESOURCE);
        step(library, "labelSelector", Attribute.LABEL_SELECTOR, RESOURCE);
        library.add(
                "serviceAccount",
                (in, budget) ->
                        check(in)
                                .with(
                                        Attribute.SERVICE_ACCOUNT,
                                        account(
                                                StringFunctions.text(in[1]),
                                                StringFunctions.text(in[2]))),
                AUTHORIZER + ".(string, string) " + AUTHORIZER);
        library.add(
                "check",
                (in, budget) ->
                        check(in).authorizer().authorize(check(in), StringFunctions.text(in[1])),
                PATH + ".(string) " + Decision.TYPE,
                RESOURCE + ".(string) " + Decision.TYPE);
        library.add("allowed", (in, budget) -> decision(in).allowed(), Decision.TYPE + ".() bool");
        library.add("reason", (in, budget) -> decision(in).reason(), Decision.TYPE + ".() string");
        // Never report an error, because Kaptan's authorizers work in memory and cannot fail.
        library.add("errored", (in, budget) -> false, Decision.TYPE + ".() bool");
        library.add("error", (in, budget) -> "", Decision.TYPE + ".() string");
    }

    private static void step(
            FunctionLibrary library, String name, Attribute attribute, String from) {
        library.add(
                name,
                (in, budget) ->
                        check(in)
                                .with(
                                        attribute,
                                        requireNonEmpty(attribute, StringFunctions.text(in[1]))),
                from + ".(string) " + attribute.step);
    }

    /** Rejects a blank path or resource, because an authorization check needs one as its target. */
    private static String requireNonEmpty(Attribute attribute, String value) {
        if (value.isBlank() && (attribute == Attribute.PATH || attribute == Attribute.RESOURCE)) {
            throw new CelException(
                    (attribute == Attribute.PATH ? "path" : "resource") + " must not be empty");
        }
        return value;
    }

    private static String account(String namespace, String name) {
        if (!NameValidation.dnsSubdomain(name).isEmpty()) {
            throw new CelException("Invalid service account name");
        }
        if (!NameValidation.dnsLabel(namespace).isEmpty()) {
            throw new CelException("Invalid service account namespace");
        }
        return "system:serviceaccount:" + namespace + ":" + name;
    }

    private static AuthorizationCheck check(Object[] in) {
        return (AuthorizationCheck) in[0];
    }

    private static Decision decision(Object[] in) {
        return (Decision) in[0];
    }
}
