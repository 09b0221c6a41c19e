/** What becomes of Pods that no container runs for, in tests and on simulated nodes alike. */
@NullMarked
package dev.kaptan.client.simulation;

import org.jspecify.annotations.NullMarked;
