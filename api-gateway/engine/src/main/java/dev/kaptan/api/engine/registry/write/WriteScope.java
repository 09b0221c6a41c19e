package dev.kaptan.api.engine.registry.write;

import dev.kaptan.api.model.kind.KindStrategy;

/** Which part of an object a write may change. */
public enum WriteScope {
    /** All but status. */
    MAIN,
    STATUS,
    /** What the target's subresource shows of it: {@link KindStrategy#part}. */
    SUBRESOURCE,
    /** Whatever the change function changed: subresources that change one thing themselves. */
    AS_COMPUTED
}
