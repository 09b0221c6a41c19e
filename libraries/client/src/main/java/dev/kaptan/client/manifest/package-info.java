/** Reads user-written manifest files and reports errors by file and line. */
@NullMarked
package dev.kaptan.client.manifest;

import org.jspecify.annotations.NullMarked;
