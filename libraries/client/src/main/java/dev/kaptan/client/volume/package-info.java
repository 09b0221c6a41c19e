/**
 * The rules by which claims and volumes find each other, which binder and scheduler share. It never
 * writes anything.
 */
@NullMarked
package dev.kaptan.client.volume;

import org.jspecify.annotations.NullMarked;
