/** Limits and measures in-flight requests. This package does not check permissions. */
@NullMarked
package dev.kaptan.gateway.flowcontrol;

import org.jspecify.annotations.NullMarked;
