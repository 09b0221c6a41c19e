/** Manifests of the class path: applies them, and names mistakes by file and line. */
@NullMarked
package dev.kaptan.junit.manifest;

import org.jspecify.annotations.NullMarked;
