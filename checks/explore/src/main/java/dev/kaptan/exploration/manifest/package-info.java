/** Reads an operator's manifests as its project keeps them, and installs them in a cluster. */
@NullMarked
package dev.kaptan.exploration.manifest;

import org.jspecify.annotations.NullMarked;
