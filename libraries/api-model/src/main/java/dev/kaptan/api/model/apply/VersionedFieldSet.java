package dev.kaptan.api.model.apply;

/**
 * The fields that one manager owns.
 *
 * @param apiVersion the version that the paths refer to
 * @param time when the manager last changed the object (RFC 3339); empty if it never has
 */
record VersionedFieldSet(FieldSet fields, String apiVersion, String time) {

    VersionedFieldSet with(FieldSet others) {
        return new VersionedFieldSet(others, apiVersion, time);
    }
}
