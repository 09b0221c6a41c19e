/** Divides a scarce resource fairly among users, regardless of what they use it for. */
@NullMarked
package dev.kaptan.gateway.fairshare;

import org.jspecify.annotations.NullMarked;
