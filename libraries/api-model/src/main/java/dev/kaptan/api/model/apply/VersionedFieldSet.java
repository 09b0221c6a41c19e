package dev.kaptan.api.model.apply;

/**
 * What a manager owns.
 *
 * @param apiVersion in which the paths are said
 * @param time of the manager's last change, RFC 3339; empty where it changed nothing
 */
record VersionedFieldSet(FieldSet fields, String apiVersion, String time) {

    VersionedFieldSet with(FieldSet others) {
        return new VersionedFieldSet(others, apiVersion, time);
    }
}
