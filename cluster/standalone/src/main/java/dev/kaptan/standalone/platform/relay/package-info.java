/**
 * Gives a joined node one local address for the API that fails over between the cluster's API
 * servers. It forwards TCP bytes without inspecting them.
 */
@NullMarked
package dev.kaptan.standalone.platform.relay;

import org.jspecify.annotations.NullMarked;
