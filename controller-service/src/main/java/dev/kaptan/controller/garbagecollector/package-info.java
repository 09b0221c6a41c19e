/**
 * The garbage collector: deletes objects whose owners no longer exist, and implements foreground
 * and orphan deletion. It never deletes an object without an owner reference.
 */
@NullMarked
package dev.kaptan.controller.garbagecollector;

import org.jspecify.annotations.NullMarked;
