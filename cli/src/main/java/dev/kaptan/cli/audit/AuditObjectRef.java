package dev.kaptan.cli.audit;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.helpers.UserException;

import tools.jackson.databind.JsonNode;

import java.util.Locale;
import java.util.Set;

/**
 * An object reference in kubectl's form, such as {@code deployment/web}.
 *
 * @param resources guesses at the plural resource name, which is not known for custom kinds
 * @param namespace the object's namespace, if it is namespaced
 */
record AuditObjectRef(Set<String> resources, String namespace, String name) {

    /**
     * Parses a reference of the form {@code kind/name}.
     *
     * @throws UserException if the text has another form
     */
    static AuditObjectRef of(String text, String namespace) {
        String[] parts = text.split("/", 2);
        if (parts.length != 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
            throw new UserException(
                    "'" + text + "' is not a valid object: use the form deployment/web");
        }
        String type = parts[0].toLowerCase(Locale.ROOT).split("\\.", 2)[0];
        for (Kind kind : BuiltInKinds.kinds().all()) {
            if (!kind.plural().isEmpty() && matchesKind(kind, type)) {
                return new AuditObjectRef(Set.of(kind.plural()), namespace, parts[1]);
            }
        }
        String ies = type.replaceFirst("y$", "") + "ies";
        return new AuditObjectRef(Set.of(type, type + "s", type + "es", ies), namespace, parts[1]);
    }

    private static boolean matchesKind(Kind kind, String type) {
        return type.equals(kind.plural())
                || type.equals(kind.singular())
                || type.equals(kind.kind().toLowerCase(Locale.ROOT))
                || kind.shortNames().contains(type);
    }

    /** Returns whether an event's objectRef refers to this object. */
    boolean matches(JsonNode objectRef) {
        String resource = Json.text(objectRef, "resource");
        String place = Json.text(objectRef, "namespace");
        return resources.contains(resource)
                && name.equals(Json.text(objectRef, "name"))
                && (place.isEmpty() || place.equals(namespace) || resource.equals("namespaces"));
    }
}
