package dev.kaptan.api.model.apply;

/**
 * The fields that one manager owns.
 *
 * @param apiVersion the version that the paths refer to
 * @param time the time of the manager's last change in RFC 3339, or empty if it changed nothing
 */
record VersionedFieldSet(FieldSet fields, String apiVersion, String time) {

    VersionedFieldSet with(FieldSet others) {
        return new VersionedFieldSet(others, apiVersion, time);
    }
}
