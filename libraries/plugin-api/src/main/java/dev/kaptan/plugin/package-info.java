/**
 * The extension points of a cluster. A {@link dev.kaptan.plugin.Plugin} implements one or more
 * interfaces of the subpackages, and {@link dev.kaptan.plugin.Plugins} carries it to the component
 * that calls it. The built-in plugins implement the same interfaces.
 */
@NullMarked
package dev.kaptan.plugin;

import org.jspecify.annotations.NullMarked;
