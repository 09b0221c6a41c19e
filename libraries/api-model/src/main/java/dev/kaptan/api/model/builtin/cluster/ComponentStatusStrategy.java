package dev.kaptan.api.model.builtin.cluster;

import dev.kaptan.api.model.kind.KindStrategy;

/** Health of the control plane's components, which nothing stores. */
public final class ComponentStatusStrategy implements KindStrategy {

    @Override
    public String deprecation() {
        return "v1 ComponentStatus is deprecated in v1.19+";
    }
}
