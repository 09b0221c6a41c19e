/**
 * Keeps a cluster's objects as a folder of manifests says: applies them at the start and when files
 * change, and deletes what is no longer in them. It never touches objects that it did not apply.
 */
@NullMarked
package dev.kaptan.cli.manifests;

import org.jspecify.annotations.NullMarked;
