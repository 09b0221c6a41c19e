/**
 * Gives each Pod a cgroup in the kubelet's hierarchy, and limits the node's Pods together. Never
 * keeps a Pod from running: where cgroups cannot be managed, it warns.
 */
@NullMarked
package dev.kaptan.agent.cgroup;

import org.jspecify.annotations.NullMarked;
