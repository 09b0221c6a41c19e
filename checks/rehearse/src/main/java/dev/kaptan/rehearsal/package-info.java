/**
 * Finds what an upgrade breaks, on a cluster in memory; see {@link
 * dev.kaptan.rehearsal.UpgradeRehearsal}. It never connects to a real cluster.
 */
@NullMarked
package dev.kaptan.rehearsal;

import org.jspecify.annotations.NullMarked;
