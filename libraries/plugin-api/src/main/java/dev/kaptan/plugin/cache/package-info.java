/**
 * Read access to the informer caches, for controllers and scheduler plugins. Needs {@code
 * io.fabric8:kubernetes-client-api}.
 */
@NullMarked
package dev.kaptan.plugin.cache;

import org.jspecify.annotations.NullMarked;
