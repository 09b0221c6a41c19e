/** Matches Pods against Node labels and taints. Resource requests are not considered. */
@NullMarked
package dev.kaptan.client.placement;

import org.jspecify.annotations.NullMarked;
