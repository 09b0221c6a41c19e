package dev.kaptan.api.engine.policy;

import dev.kaptan.api.engine.cache.CachedObject;
import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.ResourceRegistry;
import dev.kaptan.api.engine.resource.Resources;
import dev.kaptan.api.engine.resource.Stored;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.cel.schema.JsonValues;
import dev.kaptan.cel.value.Null;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Finds the objects that a binding names as the parameters of its policy. */
final class Parameters {

    /** The parameters cannot be found; the message says why. */
    static final class MissingException extends Exception {
        private final boolean ofPolicy;

        MissingException(String message, boolean ofPolicy) {
            super(message, null, false, false);
            this.ofPolicy = ofPolicy;
        }

        /** Whether the policy is to blame, whatever its binding says. */
        boolean ofPolicy() {
            return ofPolicy;
        }
    }

    /**
     * An object of parameters.
     *
     * @param key tells it from others; empty where a policy has none
     * @param value of the variable {@code params}
     */
    record Parameter(String key, Object value) {
        static final Parameter NONE = new Parameter("", Null.NULL);

        static Parameter of(ObjectNode object) {
            return new Parameter(
                    Meta.namespace(object) + "/" + Meta.name(object), JsonValues.of(object));
        }
    }

    private final ResourceRegistry registry;

    Parameters(ResourceRegistry registry) {
        this.registry = registry;
    }

    /**
     * By what the policy is applied, once for each.
     *
     * @param namespace of the request; empty for objects without one
     * @throws MissingException if there is nothing and the binding does not allow that
     */
    List<Parameter> find(Definition policy, Binding binding, String namespace)
            throws MissingException {
        return policy.paramKind().isObject() && binding.paramRef().isObject()
                ? find(policy.paramKind(), binding.paramRef(), namespace).stream()
                        .map(Parameter::of)
                        .toList()
                : List.of(Parameter.NONE);
    }

    private List<ObjectNode> find(JsonNode paramKind, JsonNode reference, String namespace)
            throws MissingException {
        Resource resource = resource(paramKind);
        String place = "";
        if (resource.kind().namespaced()) {
            String named = Json.text(reference, "namespace");
            place = named.isEmpty() ? namespace : named;
            if (place.isEmpty()) {
                throw new MissingException(
                        "cannot use namespaced paramRef in policy binding that matches"
                                + " cluster-scoped resources",
                        false);
            }
        }
        List<ObjectNode> found = find(resource, reference, place);
        if (found.isEmpty() && !Json.text(reference, "parameterNotFoundAction").equals("Allow")) {
            throw new MissingException(
                    "no params found for policy binding with `Deny` parameterNotFoundAction",
                    false);
        }
        return found;
    }

    private Resource resource(JsonNode paramKind) throws MissingException {
        Resources resources = registry.current();
        Kind kind =
                resources
                        .kinds()
                        .byApiVersion(
                                Json.text(paramKind, "apiVersion"), Json.text(paramKind, "kind"));
        Resource resource =
                kind == null ? null : resources.find(kind.group(), kind.version(), kind.plural());
        if (resource == null) {
            throw new MissingException(
                    "failed to configure policy: failed to find resource referenced by paramKind: '%s, Kind=%s'"
                            .formatted(
                                    Json.text(paramKind, "apiVersion"),
                                    Json.text(paramKind, "kind")),
                    true);
        }
        return resource;
    }

    private static List<ObjectNode> find(Resource resource, JsonNode reference, String namespace) {
        String name = Json.text(reference, "name");
        if (!name.isEmpty()) {
            @Nullable Stored stored = resource.base(resource.key(namespace, name));
            return stored == null ? List.of() : List.of(stored.object());
        }
        LabelSelector selector = LabelSelector.of(reference.path("selector"));
        return resource
                .served(resource.cache().withOwnWrites().all(resource.prefix(namespace)))
                .stream()
                .map(CachedObject::tree)
                .filter(object -> selector.matches(Json.at(object, "metadata", "labels")))
                .toList();
    }
}
