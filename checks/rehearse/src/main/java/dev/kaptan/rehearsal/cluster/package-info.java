/**
 * The cluster of a rehearsal, which supplies what manifests take for granted and knows when nothing
 * moves any more; see {@link dev.kaptan.rehearsal.cluster.RehearsalCluster}.
 */
@NullMarked
package dev.kaptan.rehearsal.cluster;

import org.jspecify.annotations.NullMarked;
