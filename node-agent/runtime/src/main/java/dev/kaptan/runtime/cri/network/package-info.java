/** Configures the network that sandboxes get from CNI plug-ins. It never calls the engine. */
@NullMarked
package dev.kaptan.runtime.cri.network;

import org.jspecify.annotations.NullMarked;
