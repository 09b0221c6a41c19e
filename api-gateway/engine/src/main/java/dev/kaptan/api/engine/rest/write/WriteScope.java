package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.model.kind.KindStrategy;

/** Which part of an object a write may change. */
public enum WriteScope {
    /** The whole object except its status. */
    MAIN,
    STATUS,
    /**
     * The fields that the target's subresource exposes; see {@link
     * KindStrategy#subresourceStrategy}.
     */
    SUBRESOURCE,
    /**
     * Any field that the update function changes. Used by subresources whose update function
     * decides what to change.
     */
    AS_COMPUTED
}
