package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Kind-specific API behavior, like upstream's registry strategies. Implementations are stateless.
 * The {@code prepare...} methods and {@code applyDefaults} modify their first argument, but never
 * {@code old}. Validation receives defaulted objects.
 */
public interface KindStrategy {

    /** The strategy for kinds that need no specific behavior. */
    KindStrategy PLAIN = new KindStrategy() {};

    /** Applies defaults that depend on other fields. Runs after the schema's defaults. */
    default void applyDefaults(ObjectNode object) {}

    /**
     * Drops fields that users may not set on create, such as the status, and initializes the
     * generation.
     */
    default void prepareForCreate(ObjectNode object) {}

    /**
     * Restores fields that users may not change through the main resource, such as the status, and
     * increments the generation.
     */
    default void prepareForUpdate(ObjectNode object, ObjectNode old) {}

    /** Returns whether {@link #prepareForUpdate} still sees the fields of disabled features. */
    default boolean dropsDisabledFieldsLast() {
        return false;
    }

    /** Prepares a status update by restoring the old values of everything except the status. */
    default void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {}

    /**
     * Returns the strategy for a subresource that reads and writes the whole object, such as {@code
     * approval}. Returns null for any other subresource.
     */
    default @Nullable SubresourceStrategy subresourceStrategy(String subresource) {
        return null;
    }

    /** Returns the validation errors of a name. Most kinds require a DNS subdomain. */
    default List<String> validateName(String name) {
        return NameValidation.dnsSubdomain(name);
    }

    /**
     * Returns whether the server generates an arbitrary name for an object without one, as upstream
     * does for LimitRanges.
     */
    default boolean generatesMissingName() {
        return false;
    }

    /** Reports the errors of a new object to {@code object}. */
    default void validateCreate(Field object) {}

    /** Reports the errors of an update. Those that the old object also has are later omitted. */
    default void validateUpdate(Field object, Field old) {
        validateCreate(object);
    }

    default void validateStatusUpdate(Field object, Field old) {}

    /**
     * Converts a validated object to its canonical stored form. Modifies {@code object}. Not called
     * for subresource writes.
     */
    default void canonicalize(ObjectNode object) {}

    /** Returns the messages for the Warning headers of a successful write. */
    default List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return List.of();
    }

    /** Returns the warnings about what {@link #prepareForCreate} is going to convert. */
    default List<String> conversionWarnings(ObjectNode object) {
        return List.of();
    }

    /** Like {@link #warnings}, for a status update. */
    default List<String> statusWarnings(ObjectNode object) {
        return List.of();
    }

    /**
     * Returns the dotted paths that a write cannot change, and that its field manager therefore
     * does not own. The status of a write to the main resource is not listed.
     *
     * @param subresource empty for the main resource
     */
    default List<String> resetFields(String subresource) {
        return subresource.equals("status") ? List.of("spec") : List.of();
    }

    /**
     * Sets the times that the server records. Runs after the {@code prepare...} methods. Modifies
     * {@code object}.
     */
    default void recordTimes(ObjectNode object, @Nullable ObjectNode old, Instant now) {}

    /** Returns whether a PUT creates an object that does not exist. */
    default boolean allowsCreateOnUpdate() {
        return false;
    }

    /** Returns whether an update without a resourceVersion is accepted. */
    default boolean allowsUnconditionalUpdate() {
        return true;
    }

    /**
     * Returns the deletion grace period in seconds. Null or 0 means immediate deletion.
     *
     * @param requested the client's {@code gracePeriodSeconds}, or null if it gave none
     */
    default @Nullable Long gracePeriodSeconds(ObjectNode object, @Nullable Long requested) {
        return null;
    }

    /**
     * Makes kind-specific changes, such as adding a finalizer, on an object's first delete request.
     * Modifies {@code object}, whose deletion timestamp is already set.
     */
    default void prepareForDeletion(ObjectNode object, ObjectNode old, Instant now) {}

    /** Returns the propagation policy to use if a delete request specifies none. */
    default PropagationPolicy defaultPropagation() {
        return PropagationPolicy.BACKGROUND;
    }

    /** Returns the warnings for a delete request that specifies no propagation policy. */
    default List<String> defaultPropagationWarnings() {
        return List.of();
    }

    /**
     * Returns whether a terminating object has {@code deletionGracePeriodSeconds}. Upstream deletes
     * Namespaces and CRDs by code of their own, which leaves it out.
     */
    default boolean recordsDeletionGracePeriod() {
        return true;
    }

    /** Upstream's {@code DeletionPropagation}. */
    enum PropagationPolicy {
        ORPHAN,
        BACKGROUND,
        FOREGROUND
    }

    /** Returns the conversion to this kind's storage version, or null if it needs none. */
    default @Nullable StorageConversion storageConversion() {
        return null;
    }

    /**
     * Returns the stable kind if this is a beta version of it, otherwise null. Objects are then
     * converted to that kind, whose strategy prepares and validates them.
     */
    default @Nullable Kind stableKind() {
        return null;
    }

    /** Returns whether finalizers must be standard or domain-qualified names. */
    default boolean requiresQualifiedFinalizers() {
        return true;
    }

    /** Returns the warning sent to every client of a deprecated version, or an empty string. */
    default String deprecationWarning() {
        return "";
    }

    /** Returns the schema from the CRD, or null for built-in kinds. */
    default @Nullable CustomResourceSchema customSchema() {
        return null;
    }

    /** Returns what makes responses differ from the stored objects, or null. */
    default @Nullable ReadDecorator readDecorator() {
        return null;
    }

    /**
     * Adapts an object read from storage to the current schema. Modifies {@code stored}.
     *
     * @return whether anything changed
     */
    default boolean coerceStored(ObjectNode stored) {
        return false;
    }

    /**
     * Returns the kind's own OpenAPI definitions by name. They may refer to built-in definitions.
     */
    default Map<String, ObjectNode> openApiDefinitions() {
        return Map.of();
    }

    /**
     * Adds the schema from which {@link #openApiDefinitions} are built to a digest, without
     * building them.
     */
    default void digestOpenApiSchema(MessageDigest digest) {}
}
