/**
 * What the adapters to container engines have in common: labels, names of images, pipes. It never
 * talks to an engine.
 */
@NullMarked
package dev.kaptan.runtime.adapter;

import org.jspecify.annotations.NullMarked;
