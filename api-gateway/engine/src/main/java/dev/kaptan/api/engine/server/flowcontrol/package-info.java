/** Limits and measures in-flight requests. This package does not check permissions. */
@NullMarked
package dev.kaptan.api.engine.server.flowcontrol;

import org.jspecify.annotations.NullMarked;
