package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.model.PodInfo;
import dev.kaptan.scheduler.model.SelectorRequirement;

import java.util.List;

/** Finds the Pods that default constraints keep apart from a Pod. */
@FunctionalInterface
public interface DefaultSelectorLookup {

    DefaultSelectorLookup NONE = pod -> List.of();

    /** What the labels of its siblings fulfil; empty for a Pod that has none. */
    List<SelectorRequirement> of(PodInfo pod);
}
