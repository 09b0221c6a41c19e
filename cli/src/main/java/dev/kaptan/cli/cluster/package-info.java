/** Runs the control plane and node agents in one JVM, configured only through their properties. */
@NullMarked
package dev.kaptan.cli.cluster;

import org.jspecify.annotations.NullMarked;
