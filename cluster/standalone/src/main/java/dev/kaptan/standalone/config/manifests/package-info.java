/**
 * Keeps a cluster in sync with a directory of manifests: applies them at startup and when files
 * change, and prunes objects that were removed from them. It never modifies objects that it did not
 * apply.
 */
@NullMarked
package dev.kaptan.standalone.config.manifests;

import org.jspecify.annotations.NullMarked;
