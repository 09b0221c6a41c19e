/**
 * Runs members as local processes; kills, pauses and disconnects them. All links run through
 * proxies of this package, which needs no privileges.
 */
@NullMarked
package dev.kaptan.robustness.cluster;

import org.jspecify.annotations.NullMarked;
