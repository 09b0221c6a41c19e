/** Kubernetes API clients for the CLI commands. */
@NullMarked
package dev.kaptan.standalone.api;

import org.jspecify.annotations.NullMarked;
