/** Applies manifests, with errors that name the file and line. */
@NullMarked
package dev.kaptan.testcluster.manifest;

import org.jspecify.annotations.NullMarked;
