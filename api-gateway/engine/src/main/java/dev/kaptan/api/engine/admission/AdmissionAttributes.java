package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ObjectLister;
import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.Objects;

/**
 * The server's side of an {@link AdmissionRequest}, with what some built-in plugins need beyond the
 * public interface: the served resource, reservations and the reinvocation state.
 *
 * @param verb the verb with which the request was authorized, such as {@code patch}
 * @param effects the side effects of this attempt
 * @param listed what {@link #lister} reads; null for built-in plugins, which have the registry
 */
public record AdmissionAttributes(
        Operation operation,
        ServedResource served,
        String subresource,
        String namespace,
        String name,
        @Nullable ObjectNode object,
        @Nullable ObjectNode oldObject,
        User user,
        String verb,
        boolean dryRun,
        ObjectNode options,
        WriteSideEffects effects,
        @Nullable ServedResources listed)
        implements AdmissionRequest {

    /** Returns the attributes behind the view that a plugin gets. */
    public static AdmissionAttributes of(AdmissionRequest request) {
        return (AdmissionAttributes) request;
    }

    @Override
    public GroupVersionResource resource() {
        var kind = served.kind();
        return new GroupVersionResource(kind.group(), kind.version(), kind.plural());
    }

    @Override
    public ObjectLister lister(String group, String version, String resource) {
        var found = Objects.requireNonNull(listed).find(group, version, resource);
        if (found == null || found.kind().storagePath().isEmpty()) {
            throw new IllegalArgumentException(
                    "the server stores no resource \"%s\" in the group \"%s\" and the version \"%s\""
                            .formatted(resource, group, version));
        }
        return new ServedObjectLister(found);
    }

    @Override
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

    @Override
    public boolean isFor(String group, String plural) {
        return subresource.isEmpty()
                && served.kind().group().equals(group)
                && served.kind().plural().equals(plural);
    }

    /**
     * Returns the subresource if it has its own kind (Scale, Binding, Eviction, TokenRequest or
     * connect options), otherwise null.
     */
    public @Nullable Subresource subresourceKind() {
        Subresource own = subresource.isEmpty() ? null : served.kind().subresource(subresource);
        return own != null && (own.scale() != null || !own.kind().equals(served.kind().kind()))
                ? own
                : null;
    }

    /** Returns a copy with other new and old objects, such as their Scale representations. */
    public AdmissionAttributes withObjects(ObjectNode shown, ObjectNode shownOld) {
        return with(shown, shownOld, options, effects, listed);
    }

    /**
     * Returns the request in the stable version if it is for a beta version, whose fields may be in
     * other places. The objects are then copies, so only validating plugins can use this.
     */
    public AdmissionAttributes stable() {
        ServedResource stable = served.stable();
        if (stable == served) {
            return this;
        }
        return new AdmissionAttributes(
                operation,
                stable,
                subresource,
                namespace,
                name,
                object == null ? null : stable.convert(object),
                oldObject == null ? null : stable.convert(oldObject),
                user,
                verb,
                dryRun,
                options,
                effects,
                listed);
    }

    /** Returns a copy that shares nothing mutable, for a call that may outlive the request. */
    public AdmissionAttributes detached(ServedResources resources) {
        return with(
                object == null ? null : object.deepCopy(),
                oldObject == null ? null : oldObject.deepCopy(),
                options.deepCopy(),
                new WriteSideEffects(),
                resources);
    }

    private AdmissionAttributes with(
            @Nullable ObjectNode after,
            @Nullable ObjectNode before,
            ObjectNode newOptions,
            WriteSideEffects newEffects,
            @Nullable ServedResources resources) {
        return new AdmissionAttributes(
                operation,
                served,
                subresource,
                namespace,
                name,
                after,
                before,
                user,
                verb,
                dryRun,
                newOptions,
                newEffects,
                resources);
    }

    /** Returns a Forbidden error, which uses the generateName if the object has no name yet. */
    @Override
    public ApiException forbidden(String explanation) {
        var kind = served.kind();
        String shown =
                name.isEmpty() && object != null
                        ? Json.text(object, "metadata", "generateName")
                        : name;
        return ApiException.forbidden(kind.group(), kind.plural(), shown, explanation);
    }
}
