/** The backend that keeps a cluster in memory. It writes no file and runs no container. */
@NullMarked
package dev.kaptan.cluster.memory;

import org.jspecify.annotations.NullMarked;
