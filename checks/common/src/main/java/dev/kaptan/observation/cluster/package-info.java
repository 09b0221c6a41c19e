/** The preset of the cluster builder for tests: in memory, with every request observed. */
@NullMarked
package dev.kaptan.observation.cluster;

import org.jspecify.annotations.NullMarked;
