/**
 * Where a cluster runs: on this host, in a user namespace, or in a container. Commands start, stop
 * and remove it through {@link dev.kaptan.standalone.place.ClusterPlace}.
 */
@NullMarked
package dev.kaptan.standalone.place;

import org.jspecify.annotations.NullMarked;
