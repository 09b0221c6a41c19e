/**
 * The backend of {@code kaptan up}: the store, the HTTPS gateway and the node agents as components
 * of one cluster.
 */
@NullMarked
package dev.kaptan.standalone.run.component;

import org.jspecify.annotations.NullMarked;
