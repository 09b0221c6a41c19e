/**
 * Manages, through the node agents, the directories behind volumes of the built-in StorageClass and
 * their snapshots. It does not decide which volumes or snapshots should exist.
 */
@NullMarked
package dev.kaptan.controller.directory;

import org.jspecify.annotations.NullMarked;
