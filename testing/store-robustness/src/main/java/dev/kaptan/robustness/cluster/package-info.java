/**
 * Runs members as local processes and kills, pauses and disconnects them. All connections go
 * through this package's proxies, so no privileges are needed.
 */
@NullMarked
package dev.kaptan.robustness.cluster;

import org.jspecify.annotations.NullMarked;
