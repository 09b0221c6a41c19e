package dev.kaptan.agent.cgroup;

import dev.kaptan.runtime.cgroup.CgroupLimits;

import java.util.function.Supplier;

/**
 * The limits that a node puts on its Pods.
 *
 * @param allPods the limits of {@code kubepods}, which follow the host's capacity
 * @param podPids the limit on the processes of each Pod; 0 for none
 */
public record NodeCgroupSettings(
        CgroupLayout layout, Supplier<CgroupLimits> allPods, long podPids) {}
