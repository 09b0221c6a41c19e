package dev.kaptan.scheduler.framework;

import dev.kaptan.helpers.selector.SelectorRequirement;
import dev.kaptan.scheduler.model.CachedPod;

import java.util.List;

/** Derives the label selector that default topology spread constraints use for a Pod. */
@FunctionalInterface
public interface DefaultSelectorLookup {

    DefaultSelectorLookup NONE = pod -> List.of();

    /**
     * Returns the label requirements that select related Pods, or an empty list if there are none.
     */
    List<SelectorRequirement> of(CachedPod pod);
}
