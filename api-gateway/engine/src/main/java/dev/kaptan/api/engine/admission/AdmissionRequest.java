package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/**
 * A write or connect request under admission.
 *
 * @param subresource empty for the main resource
 * @param name empty if the server will generate one
 * @param object the new object, which mutating plugins modify; null for deletions. For a connection
 *     it holds the connect options, and for some subresources it has {@link #subresourceKind
 *     another kind}
 * @param old the existing object, never modified; null for creations
 * @param options the request options ({@code CreateOptions} etc.) with kind and version, never
 *     modified
 * @param effects the side effects of this attempt
 */
public record AdmissionRequest(
        Operation operation,
        ServedResource resource,
        String subresource,
        String namespace,
        String name,
        @Nullable ObjectNode object,
        @Nullable ObjectNode old,
        User user,
        boolean dryRun,
        ObjectNode options,
        WriteSideEffects effects) {

    /** The admission operation. {@code CONNECT} opens a stream or proxy and writes nothing. */
    public enum Operation {
        CREATE,
        UPDATE,
        DELETE,
        CONNECT
    }

    /** Adds a Warning header to the response if the write succeeds. */
    public void warn(String text) {
        effects.warn(text);
    }

    /** Returns the state that tracks whether mutating plugins must be reinvoked. */
    public ChainReinvocationState reinvocation() {
        return effects.reinvocation();
    }

    /** Registers a reservation, which is committed if the write succeeds and released otherwise. */
    public void reserve(Reservation reservation) {
        effects.add(reservation);
    }

    /**
     * Returns whether the request targets this resource and not a subresource. An empty {@code
     * group} is the core group.
     */
    public boolean isFor(String group, String plural) {
        return subresource.isEmpty()
                && resource.kind().group().equals(group)
                && resource.kind().plural().equals(plural);
    }

    /**
     * Returns the subresource if it has its own kind (Scale, Binding, Eviction, TokenRequest or
     * connect options), otherwise null.
     */
    public @Nullable Subresource subresourceKind() {
        Subresource own = subresource.isEmpty() ? null : resource.kind().subresource(subresource);
        return own != null && (own.scale() != null || !own.kind().equals(resource.kind().kind()))
                ? own
                : null;
    }

    /** Returns a copy with other new and old objects, such as their Scale representations. */
    public AdmissionRequest withObjects(ObjectNode shown, ObjectNode shownOld) {
        return new AdmissionRequest(
                operation,
                resource,
                subresource,
                namespace,
                name,
                shown,
                shownOld,
                user,
                dryRun,
                options,
                effects);
    }

    /**
     * Returns the object.
     *
     * @throws IllegalStateException if the operation has none
     */
    public ObjectNode requireObject() {
        if (object == null) {
            throw new IllegalStateException(operation + " has no object");
        }
        return object;
    }

    /** Returns a Forbidden error, which uses the generateName if the object has no name yet. */
    public ApiException forbidden(String explanation) {
        var kind = resource.kind();
        String shown =
                name.isEmpty() && object != null
                        ? Json.text(object, "metadata", "generateName")
                        : name;
        return ApiException.forbidden(kind.group(), kind.plural(), shown, explanation);
    }
}
