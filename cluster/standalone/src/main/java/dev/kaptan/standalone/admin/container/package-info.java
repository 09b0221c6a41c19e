/**
 * Runs a cluster in one container, for engines that do not share this host's kernel (ADR 75). It
 * runs on the host, and leaves the work of each command to the {@code kaptan} in the container.
 */
@NullMarked
package dev.kaptan.standalone.admin.container;

import org.jspecify.annotations.NullMarked;
