package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.model.PodInfo;
import dev.kaptan.scheduler.model.Requirement;

import java.util.List;

/** Finds the Pods that default constraints keep apart from a Pod. */
@FunctionalInterface
public interface SiblingLookup {

    SiblingLookup NONE = pod -> List.of();

    /** What the labels of its siblings fulfil; empty for a Pod that has none. */
    List<Requirement> of(PodInfo pod);
}
