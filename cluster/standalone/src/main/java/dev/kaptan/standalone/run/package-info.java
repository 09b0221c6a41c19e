/**
 * The processes that a supervisor runs: the control plane and node agents in one JVM, a store on
 * its own, or the agent of a joined host.
 */
@NullMarked
package dev.kaptan.standalone.run;

import org.jspecify.annotations.NullMarked;
