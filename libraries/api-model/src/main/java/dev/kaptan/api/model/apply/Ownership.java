package dev.kaptan.api.model.apply;

/**
 * What a manager owns.
 *
 * @param apiVersion in which the paths are said
 * @param time of the manager's last change, RFC 3339; empty where it changed nothing
 */
record Ownership(FieldSet fields, String apiVersion, String time) {

    Ownership with(FieldSet others) {
        return new Ownership(others, apiVersion, time);
    }
}
