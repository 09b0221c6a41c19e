package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.kind.KindStrategy;

/**
 * The strategy for ComponentStatus, which reports the health of control plane components and is
 * never stored.
 */
public final class ComponentStatusStrategy implements KindStrategy {

    @Override
    public String deprecationWarning() {
        return "v1 ComponentStatus is deprecated in v1.19+";
    }
}
