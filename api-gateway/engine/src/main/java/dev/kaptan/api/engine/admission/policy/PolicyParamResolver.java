package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.cel.schema.JsonToCelConverter;
import dev.kaptan.cel.value.CelNull;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Resolves the parameter objects that a binding references for its policy. */
final class PolicyParamResolver {

    /** Thrown when the parameters cannot be found; the message says why. */
    static final class ParamsNotFoundException extends Exception {
        private final boolean causedByPolicy;

        ParamsNotFoundException(String message, boolean causedByPolicy) {
            super(message, null, false, false);
            this.causedByPolicy = causedByPolicy;
        }

        /** Returns whether the error lies in the policy rather than its binding. */
        boolean causedByPolicy() {
            return causedByPolicy;
        }
    }

    /**
     * A parameter object.
     *
     * @param key identifies the object; empty if the policy has no parameters
     * @param value the value of the {@code params} variable
     */
    record PolicyParameter(String key, Object value) {
        static final PolicyParameter NONE = new PolicyParameter("", CelNull.NULL);

        static PolicyParameter of(ObjectNode object) {
            return new PolicyParameter(
                    MetadataFields.namespace(object) + "/" + MetadataFields.name(object),
                    JsonToCelConverter.of(object));
        }
    }

    private final ResourceRegistry registry;

    PolicyParamResolver(ResourceRegistry registry) {
        this.registry = registry;
    }

    /**
     * Returns the parameter objects; the policy is evaluated once for each.
     *
     * @param namespace the request's namespace; empty for cluster-scoped objects
     * @throws ParamsNotFoundException if none is found and the binding does not allow that
     */
    List<PolicyParameter> find(
            CommonPolicyParts policy, AdmissionPolicyBinding binding, String namespace)
            throws ParamsNotFoundException {
        return policy.paramKind().isObject() && binding.paramRef().isObject()
                ? find(policy.paramKind(), binding.paramRef(), namespace).stream()
                        .map(PolicyParameter::of)
                        .toList()
                : List.of(PolicyParameter.NONE);
    }

    private List<ObjectNode> find(JsonNode paramKind, JsonNode reference, String namespace)
            throws ParamsNotFoundException {
        ServedResource resource = resource(paramKind);
        String place = "";
        if (resource.kind().namespaced()) {
            String named = Json.text(reference, "namespace");
            place = named.isEmpty() ? namespace : named;
            if (place.isEmpty()) {
                throw new ParamsNotFoundException(
                        "cannot use namespaced paramRef in policy binding that matches"
                                + " cluster-scoped resources",
                        false);
            }
        }
        List<ObjectNode> found = find(resource, reference, place);
        if (found.isEmpty() && !Json.text(reference, "parameterNotFoundAction").equals("Allow")) {
            throw new ParamsNotFoundException(
                    "no params found for policy binding with `Deny` parameterNotFoundAction",
                    false);
        }
        return found;
    }

    private ServedResource resource(JsonNode paramKind) throws ParamsNotFoundException {
        ServedResources resources = registry.current();
        Kind kind =
                resources
                        .kinds()
                        .byApiVersion(
                                Json.text(paramKind, "apiVersion"), Json.text(paramKind, "kind"));
        ServedResource resource =
                kind == null ? null : resources.find(kind.group(), kind.version(), kind.plural());
        if (resource == null) {
            throw new ParamsNotFoundException(
                    "failed to configure policy: failed to find resource referenced by paramKind: '%s, Kind=%s'"
                            .formatted(
                                    Json.text(paramKind, "apiVersion"),
                                    Json.text(paramKind, "kind")),
                    true);
        }
        return resource;
    }

    private static List<ObjectNode> find(
            ServedResource resource, JsonNode reference, String namespace) {
        String name = Json.text(reference, "name");
        if (!name.isEmpty()) {
            @Nullable StoredObject stored = resource.readCached(resource.key(namespace, name));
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
