package dev.kaptan.api.engine.match;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.Resources;
import dev.kaptan.api.engine.resource.Stored;
import dev.kaptan.api.model.apply.Versions.Versioned;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.cel.schema.JsonValues;
import dev.kaptan.cel.value.Null;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A write as rules, selectors and conditions look at it. What they need beside it is found when one
 * first asks, and once. For one thread; a new one is needed when the object changes.
 */
public final class Subject {

    private final AdmissionRequest request;
    private final Resources resources;
    private final Authorizer authorizer;
    private @Nullable JsonNode namespaceLabels;
    private @Nullable Object namespaceValue;
    private final Map<Resource, Map<String, Object>> values = new HashMap<>();

    public Subject(AdmissionRequest request, Resources resources, Authorizer authorizer) {
        this.request = request;
        this.resources = resources;
        this.authorizer = authorizer;
    }

    public AdmissionRequest request() {
        return request;
    }

    /** Other versions of the resource, also of other groups. */
    List<Resource> equivalents() {
        return resources.equivalents(request.resource());
    }

    /**
     * The labels by which a {@code namespaceSelector} chooses; null for objects that it is not
     * about. A Namespace is chosen by its own.
     */
    @Nullable JsonNode namespaceLabels() {
        if (request.isAbout("", "namespaces")) {
            ObjectNode namespace = request.object() == null ? request.old() : request.object();
            return namespace == null
                    ? MissingNode.getInstance()
                    : Json.at(namespace, "metadata", "labels");
        }
        if (request.namespace().isEmpty()) {
            return null;
        }
        if (namespaceLabels == null) {
            Resource namespaces = resources.require("", "v1", "namespaces");
            namespaceLabels = namespaces.labels(namespaces.key("", request.namespace()));
        }
        return namespaceLabels;
    }

    /** The kind of {@link #object} and {@link #old}. Not for connections: options have none. */
    public Kind kind(Resource version) {
        Subresource own = request.subresourceKind();
        if (own == null) {
            return version.kind();
        }
        String apiVersion = Json.text(request.requireObject(), "apiVersion");
        return Objects.requireNonNull(resources.kinds().byApiVersion(apiVersion, own.kind()));
    }

    /** The object in a version that {@link WriteMatcher} found; null for deletions. */
    public @Nullable ObjectNode object(Resource version) {
        return converted(request.object(), version);
    }

    /** The object as it was; null for creations. */
    public @Nullable ObjectNode old(Resource version) {
        return converted(request.old(), version);
    }

    private @Nullable ObjectNode converted(@Nullable ObjectNode object, Resource version) {
        if (object == null || version == request.resource() || request.subresourceKind() != null) {
            return object;
        }
        Versioned found = version.convert(object, version.kind().apiVersion());
        if (found == null) {
            throw ApiException.internalError(
                    new IllegalStateException(
                            "unable to convert to " + version.kind().apiVersion()));
        }
        return found.object();
    }

    /** The variables that every expression has. */
    public Map<String, Object> values(Resource version) {
        return values.computeIfAbsent(version, this::compute);
    }

    private Map<String, Object> compute(Resource version) {
        var computed = new HashMap<String, Object>();
        computed.put("object", value(object(version)));
        computed.put("oldObject", value(old(version)));
        computed.put("namespaceObject", namespace());
        computed.put("request", RequestAttributes.value(request, version));
        Rights.addTo(computed, request, authorizer);
        return computed;
    }

    private Object namespace() {
        if (namespaceValue == null) {
            Resource namespaces = resources.require("", "v1", "namespaces");
            Stored stored =
                    request.namespace().isEmpty()
                            ? null
                            : namespaces.base(namespaces.key("", request.namespace()));
            namespaceValue = value(stored == null ? null : stored.object());
        }
        return namespaceValue;
    }

    private static Object value(@Nullable ObjectNode json) {
        return json == null ? Null.NULL : JsonValues.of(json);
    }
}
