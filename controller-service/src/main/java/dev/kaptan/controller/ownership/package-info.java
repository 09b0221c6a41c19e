/**
 * Adopts and releases objects according to their owner's selector, and tracks the writes that
 * owners make to their Pods.
 */
@NullMarked
package dev.kaptan.controller.ownership;

import org.jspecify.annotations.NullMarked;
