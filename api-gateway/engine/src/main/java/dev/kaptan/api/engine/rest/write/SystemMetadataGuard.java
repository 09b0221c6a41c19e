package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.engine.storage.object.StoredJsonCodec;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.GoStrings;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Protects the metadata fields that only the server may set. */
final class SystemMetadataGuard {

    private static final List<String> SYSTEM_FIELDS =
            List.of(
                    "uid",
                    "creationTimestamp",
                    "deletionTimestamp",
                    "deletionGracePeriodSeconds",
                    "generation");

    private SystemMetadataGuard() {}

    /**
     * Removes the fields that clients cannot set from a new object, like upstream's
     * WipeObjectMetaSystemFields.
     */
    static void wipe(ObjectNode object) {
        MetadataFields.of(object)
                .remove(
                        List.of(
                                "uid",
                                "creationTimestamp",
                                "deletionTimestamp",
                                "deletionGracePeriodSeconds",
                                "selfLink",
                                "resourceVersion"));
    }

    /**
     * Copies the system metadata from the old object to the updated one.
     *
     * @throws dev.kaptan.api.model.status.ApiException Conflict if the client's UID or
     *     resourceVersion does not match
     */
    static void preserve(WriteTarget target, ObjectNode object, StoredObject old) {
        ObjectNode metadata = MetadataFields.of(object);
        ObjectNode oldMetadata = MetadataFields.of(old.object());
        requireSameUid(target, metadata.path("uid"), oldMetadata.path("uid"));
        requireRevision(target, object, old);
        for (String field : SYSTEM_FIELDS) {
            JsonNode value = oldMetadata.get(field);
            if (value != null) {
                metadata.set(field, value.deepCopy());
            } else if (!field.startsWith("deletion")) {
                // A deletion mark that the client added stays, for validation to reject.
                metadata.remove(field);
            }
        }
        if (!target.dryRun()) { // Upstream removes it only when it stores the object.
            metadata.remove("selfLink");
        }
        metadata.put("resourceVersion", Long.toString(old.revision()));
    }

    /** Rejects a patch that changes the UID. In an update, the UID is a precondition instead. */
    static void requireUnpatchedUid(WriteTarget target, ObjectNode patched, ObjectNode old) {
        String uid = MetadataFields.uid(patched);
        if (!uid.isEmpty() && !uid.equals(MetadataFields.uid(old))) {
            Field field = Field.at("metadata.uid");
            field.invalid(uid, "field is immutable");
            throw target.invalid(field.causes());
        }
    }

    private static void requireSameUid(WriteTarget target, JsonNode given, JsonNode actual) {
        if (!given.asString("").isEmpty() && !given.equals(actual)) {
            throw target.conflict(
                    "StorageError: invalid object, Code: 4, Key: %s, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: %s, UID in object meta: %s"
                            .formatted(
                                    target.key().substring("/registry".length()),
                                    given.asString(),
                                    actual.asString("")));
        }
    }

    private static void requireRevision(WriteTarget target, ObjectNode object, StoredObject old) {
        long given = StoredJsonCodec.revisionOf(object);
        String text = Json.text(object, "metadata", "resourceVersion");
        if (given == 0 && !text.matches("0*")) {
            throw ApiException.unclassified(
                    "strconv.ParseUint: parsing %s: invalid syntax"
                            .formatted(GoStrings.quote(text)));
        }
        if (given == 0) {
            if (!target.resource().kind().strategy().allowsUnconditionalUpdate()) {
                Field field = Field.at("metadata.resourceVersion");
                field.invalidValue(0, "must be specified for an update");
                throw target.invalid(field.causes());
            }
        } else if (given != old.revision()) {
            throw target.modified();
        }
    }
}
