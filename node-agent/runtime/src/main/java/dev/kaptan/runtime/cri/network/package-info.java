/** Configures the CNI network of sandboxes. It never calls the engine. */
@NullMarked
package dev.kaptan.runtime.cri.network;

import org.jspecify.annotations.NullMarked;
