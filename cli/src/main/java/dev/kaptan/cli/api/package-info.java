/** Clients of a running cluster's API for the commands. */
@NullMarked
package dev.kaptan.cli.api;

import org.jspecify.annotations.NullMarked;
