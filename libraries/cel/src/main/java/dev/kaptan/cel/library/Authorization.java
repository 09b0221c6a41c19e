package dev.kaptan.cel.library;

import static dev.kaptan.cel.library.AccessCheck.AUTHORIZER;
import static dev.kaptan.cel.library.AccessCheck.GROUP;
import static dev.kaptan.cel.library.AccessCheck.PATH;
import static dev.kaptan.cel.library.AccessCheck.RESOURCE;

import dev.kaptan.api.model.names.NameRules;
import dev.kaptan.cel.library.AccessCheck.Decision;
import dev.kaptan.cel.library.AccessCheck.Part;
import dev.kaptan.cel.value.CelException;

/** Functions of the variable {@code authorizer}, where there is one. */
final class Authorization {

    private Authorization() {}

    static void addTo(Library library) {
        step(library, "path", Part.PATH, AUTHORIZER);
        step(library, "group", Part.GROUP, AUTHORIZER);
        step(library, "resource", Part.RESOURCE, GROUP);
        step(library, "subresource", Part.SUBRESOURCE, RESOURCE);
        step(library, "namespace", Part.NAMESPACE, RESOURCE);
        step(library, "name", Part.NAME, RESOURCE);
        step(library, "fieldSelector", Part.FIELD_SELECTOR, RESOURCE);
        step(library, "labelSelector", Part.LABEL_SELECTOR, RESOURCE);
        library.add(
                "serviceAccount",
                (in, budget) ->
                        check(in)
                                .with(
                                        Part.SERVICE_ACCOUNT,
                                        account(Strings.text(in[1]), Strings.text(in[2]))),
                AUTHORIZER + ".(string, string) " + AUTHORIZER);
        library.add(
                "check",
                (in, budget) -> check(in).asker().ask(check(in), Strings.text(in[1])),
                PATH + ".(string) " + Decision.TYPE,
                RESOURCE + ".(string) " + Decision.TYPE);
        library.add("allowed", (in, budget) -> decision(in).allowed(), Decision.TYPE + ".() bool");
        library.add("reason", (in, budget) -> decision(in).reason(), Decision.TYPE + ".() string");
        // Our authorizers answer from memory and do not fail.
        library.add("errored", (in, budget) -> false, Decision.TYPE + ".() bool");
        library.add("error", (in, budget) -> "", Decision.TYPE + ".() string");
    }

    private static void step(Library library, String name, Part part, String from) {
        library.add(
                name,
                (in, budget) -> check(in).with(part, given(part, Strings.text(in[1]))),
                from + ".(string) " + part.step);
    }

    /** Without a path or resource the question would be another one. */
    private static String given(Part part, String value) {
        if (value.isBlank() && (part == Part.PATH || part == Part.RESOURCE)) {
            throw new CelException(
                    (part == Part.PATH ? "path" : "resource") + " must not be empty");
        }
        return value;
    }

    private static String account(String namespace, String name) {
        if (!NameRules.dnsSubdomain(name).isEmpty()) {
            throw new CelException("Invalid service account name");
        }
        if (!NameRules.dnsLabel(namespace).isEmpty()) {
            throw new CelException("Invalid service account namespace");
        }
        return "system:serviceaccount:" + namespace + ":" + name;
    }

    private static AccessCheck check(Object[] in) {
        return (AccessCheck) in[0];
    }

    private static Decision decision(Object[] in) {
        return (Decision) in[0];
    }
}
