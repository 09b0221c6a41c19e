/** Kubernetes API clients for the CLI commands. */
@NullMarked
package dev.kaptan.cli.api;

import org.jspecify.annotations.NullMarked;
