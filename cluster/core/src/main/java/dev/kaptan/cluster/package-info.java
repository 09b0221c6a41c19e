/** Builds, starts and stops a cluster inside one JVM. */
@NullMarked
package dev.kaptan.cluster;

import org.jspecify.annotations.NullMarked;
