/** The extension points of a cluster. */
@NullMarked
package dev.kaptan.plugin;

import org.jspecify.annotations.NullMarked;
