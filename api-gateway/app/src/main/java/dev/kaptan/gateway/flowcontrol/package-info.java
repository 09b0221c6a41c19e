/** Limits and measures the requests in progress; never checks permissions. */
@NullMarked
package dev.kaptan.gateway.flowcontrol;

import org.jspecify.annotations.NullMarked;
