/** Tells users by Events what is wrong with their objects; it never judges objects itself. */
@NullMarked
package dev.kaptan.network.event;

import org.jspecify.annotations.NullMarked;
