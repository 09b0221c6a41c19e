/** Wires the kubelet's parts into a node agent, without Spring. */
@NullMarked
package dev.kaptan.agent.assembly;

import org.jspecify.annotations.NullMarked;
