package dev.kaptan.api.engine.admission.match;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.model.apply.ApplyVersionConverter.TypedObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cel.schema.JsonToCelConverter;
import dev.kaptan.cel.value.CelNull;
import dev.kaptan.plugin.authorization.Authorizer;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * An admission request together with the data that rules, selectors and match conditions need,
 * computed on first use. Not thread-safe. Create a new context when the object changes.
 */
public final class AdmissionMatchContext {

    private final AdmissionAttributes request;
    private final ServedResources resources;
    private final Authorizer authorizer;
    private @Nullable JsonNode namespaceLabels;
    private @Nullable Object namespaceValue;
    private final Map<ServedResource, Map<String, Object>> values = new HashMap<>();

    public AdmissionMatchContext(
            AdmissionAttributes request, ServedResources resources, Authorizer authorizer) {
        this.request = request;
        this.resources = resources;
        this.authorizer = authorizer;
    }

    public AdmissionAttributes request() {
        return request;
    }

    public ServedResources resources() {
        return resources;
    }

    /** Returns the equivalent versions of the resource, including those in other groups. */
    List<ServedResource> equivalents() {
        return resources.equivalents(request.served());
    }

    /**
     * Returns the labels that a {@code namespaceSelector} matches against, or null if it does not
     * apply. For a Namespace, these are its own labels.
     */
    @Nullable JsonNode namespaceLabels() {
        if (request.isFor("", "namespaces")) {
            ObjectNode namespace =
                    request.object() == null ? request.oldObject() : request.object();
            return namespace == null
                    ? MissingNode.getInstance()
                    : Json.at(namespace, "metadata", "labels");
        }
        if (request.namespace().isEmpty()) {
            return null;
        }
        if (namespaceLabels == null) {
            ServedResource namespaces = resources.require("", "v1", "namespaces");
            namespaceLabels = namespaces.labels(namespaces.key("", request.namespace()));
        }
        return namespaceLabels;
    }

    /**
     * Returns the kind of {@link #object} and {@link #old}. Not available for connect options,
     * which have no kind.
     */
    public Kind kind(ServedResource version) {
        Subresource own = request.subresourceKind();
        if (own == null) {
            return version.kind();
        }
        String apiVersion = Json.text(request.requireObject(), "apiVersion");
        return Objects.requireNonNull(resources.kinds().byApiVersion(apiVersion, own.kind()));
    }

    /**
     * Returns the object in the version that {@link AdmissionRuleMatcher} matched; null for
     * deletions.
     */
    public @Nullable ObjectNode object(ServedResource version) {
        return converted(request.object(), version);
    }

    /** Returns the existing object; null for creations. */
    public @Nullable ObjectNode old(ServedResource version) {
        return converted(request.oldObject(), version);
    }

    private @Nullable ObjectNode converted(@Nullable ObjectNode object, ServedResource version) {
        if (object == null || version == request.served() || request.subresourceKind() != null) {
            return object;
        }
        TypedObject found = version.convert(object, version.kind().apiVersion());
        if (found == null) {
            throw ApiException.internalError(
                    new IllegalStateException(
                            "unable to convert to " + version.kind().apiVersion()));
        }
        return found.object();
    }

    /** Returns the CEL variables available to every expression. */
    public Map<String, Object> values(ServedResource version) {
        return values.computeIfAbsent(version, this::compute);
    }

    private Map<String, Object> compute(ServedResource version) {
        var computed = new HashMap<String, Object>();
        computed.put("object", value(object(version)));
        computed.put("oldObject", value(old(version)));
        computed.put("namespaceObject", namespace());
        computed.put("request", CelRequestVariable.value(request, version));
        CelAuthorizerVariables.addTo(computed, request, authorizer);
        return computed;
    }

    private Object namespace() {
        if (namespaceValue == null) {
            ServedResource namespaces = resources.require("", "v1", "namespaces");
            StoredObject stored =
                    request.namespace().isEmpty()
                            ? null
                            : namespaces.readCached(namespaces.key("", request.namespace()));
            namespaceValue = value(stored == null ? null : stored.object());
        }
        return namespaceValue;
    }

    private static Object value(@Nullable ObjectNode json) {
        return json == null ? CelNull.NULL : JsonToCelConverter.of(json);
    }
}
