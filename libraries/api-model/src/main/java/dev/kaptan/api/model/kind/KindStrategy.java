package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * What the declaration of a kind cannot say: upstream's registry strategies. Implementations have
 * no state. Methods named {@code prepare...} and {@code applyDefaults} change their first argument;
 * {@code old} is never changed. Validation sees defaulted objects.
 */
public interface KindStrategy {

    /** The strategy of a kind whose declaration says everything. */
    KindStrategy PLAIN = new KindStrategy() {};

    /** Defaults that depend on other fields; runs after those of the schema. */
    default void applyDefaults(ObjectNode object) {}

    /** Drops what users may not set on creation (status), sets the first generation. */
    default void prepareForCreate(ObjectNode object) {}

    /**
     * Keeps what users may not change through the main resource (status), counts the generation.
     */
    default void prepareForUpdate(ObjectNode object, ObjectNode old) {}

    /** Keeps everything but status. */
    default void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {}

    /**
     * What a subresource may change of the object that it shows, for example {@code approval}; null
     * where it shows something else, or is not served.
     */
    default @Nullable SubresourceStrategy part(String subresource) {
        return null;
    }

    /** What is wrong with a name; most kinds take DNS subdomains. */
    default List<String> nameObjections(String name) {
        return NameValidation.dnsSubdomain(name);
    }

    /**
     * Whether an object without a name gets one that says nothing, as upstream's LimitRanges do.
     */
    default boolean namedByServer() {
        return false;
    }

    default List<Cause> validateCreate(ObjectNode object) {
        return List.of();
    }

    default List<Cause> validateUpdate(ObjectNode object, ObjectNode old) {
        return List.of();
    }

    default List<Cause> validateStatusUpdate(ObjectNode object, ObjectNode old) {
        return List.of();
    }

    /**
     * Gives an object that was found valid the form in which it is stored. Changes {@code object};
     * is not called for writes to subresources.
     */
    default void canonicalize(ObjectNode object) {}

    /** Texts for Warning headers on writes that succeed. */
    default List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return List.of();
    }

    /** Whether a PUT of an object that does not exist creates it. */
    default boolean createsOnUpdate() {
        return false;
    }

    /** Whether an update without resourceVersion is taken. */
    default boolean updatesUnconditionally() {
        return true;
    }

    /**
     * How long a deletion waits for someone else to finish the object, in seconds; null where
     * objects are deleted at once. 0 deletes at once as well.
     *
     * @param requested the client's {@code gracePeriodSeconds}, null where it gave none
     */
    default @Nullable Long gracePeriodSeconds(ObjectNode object, @Nullable Long requested) {
        return null;
    }

    /**
     * Shows on an object that a client deletes it, or holds it until something is done. Changes
     * {@code object}, which has its deletion timestamp; is called for the first deletion only.
     */
    default void prepareForDeletion(ObjectNode object, ObjectNode old, Instant now) {}

    /**
     * What happens to dependents where a deletion does not say ({@code background}, {@code
     * orphan}).
     */
    default PropagationPolicy defaultPropagation() {
        return PropagationPolicy.BACKGROUND;
    }

    /** Upstream's {@code DeletionPropagation}. */
    enum PropagationPolicy {
        ORPHAN,
        BACKGROUND,
        FOREGROUND
    }

    /**
     * The form that another group or version shares storage in; see {@link StorageConversion}.
     */
    default @Nullable StorageConversion storedForm() {
        return null;
    }

    /** Whether finalizers must be standard ones or name a domain. */
    default boolean qualifiesFinalizers() {
        return true;
    }

    /** What every client of a version hears that should use another; empty for most. */
    default String deprecation() {
        return "";
    }

    /** The schema that users wrote; null for built-in kinds, whose objects have types. */
    default @Nullable CustomResourceSchema customSchema() {
        return null;
    }

    /**
     * Brings an object from the store to what its schema says today. Changes {@code stored}.
     *
     * @return whether anything changed
     */
    default boolean revise(ObjectNode stored) {
        return false;
    }

    /**
     * OpenAPI definitions that the kind brings along, by name, with references to built-in ones.
     */
    default Map<String, ObjectNode> definitions() {
        return Map.of();
    }
}
