/** Runs the control plane and node agents in one JVM, configured only through their properties. */
@NullMarked
package dev.kaptan.standalone.process;

import org.jspecify.annotations.NullMarked;
