/** Applies manifests from the class path and reports errors with file and line. */
@NullMarked
package dev.kaptan.junit.manifest;

import org.jspecify.annotations.NullMarked;
