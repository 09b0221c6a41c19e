/**
 * Pulls images to the node according to each container's pull policy. It never starts containers.
 */
@NullMarked
package dev.kaptan.agent.image;

import org.jspecify.annotations.NullMarked;
