/** Divides what is scarce among users; it never looks at what they use it for. */
@NullMarked
package dev.kaptan.gateway.fairshare;

import org.jspecify.annotations.NullMarked;
