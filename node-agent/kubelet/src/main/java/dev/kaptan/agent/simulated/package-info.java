/**
 * The node simulator: the node agent's Pod logic on an in-memory container runtime. It runs no
 * process, writes no file and sends no probe.
 */
@NullMarked
package dev.kaptan.agent.simulated;

import org.jspecify.annotations.NullMarked;
