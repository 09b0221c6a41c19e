/** Decides whether a Node suits a Pod by its labels and taints; never looks at resources. */
@NullMarked
package dev.kaptan.client.placement;

import org.jspecify.annotations.NullMarked;
