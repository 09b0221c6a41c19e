package dev.kaptan.api.engine.registry.write;

import dev.kaptan.api.model.kind.KindStrategy;

/** Which part of an object a write may change. */
public enum WriteScope {
    /** Everything except the status. */
    MAIN,
    STATUS,
    /**
     * The fields that the target's subresource exposes; see {@link
     * KindStrategy#subresourceStrategy}.
     */
    SUBRESOURCE,
    /**
     * Any field that the update function changes; for subresources that compute their own change.
     */
    AS_COMPUTED
}
