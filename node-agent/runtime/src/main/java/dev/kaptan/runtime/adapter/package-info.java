/**
 * Code shared by the container engine adapters: labels, image names and pipes. It never calls an
 * engine.
 */
@NullMarked
package dev.kaptan.runtime.adapter;

import org.jspecify.annotations.NullMarked;
