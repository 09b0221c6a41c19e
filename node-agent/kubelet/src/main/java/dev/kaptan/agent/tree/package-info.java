/**
 * Walks directory trees of any depth that containers may change meanwhile. It never follows a
 * symlink.
 */
@NullMarked
package dev.kaptan.agent.tree;

import org.jspecify.annotations.NullMarked;
