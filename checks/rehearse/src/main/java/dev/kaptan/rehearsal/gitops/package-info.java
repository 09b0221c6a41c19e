/**
 * Finds the releases of Flux and Argo CD that differ between two trees, and resolves their sources
 * and values; see {@link dev.kaptan.rehearsal.gitops.RepositoryChanges}. It runs nothing from a
 * tree, and reads no path outside it.
 */
@NullMarked
package dev.kaptan.rehearsal.gitops;

import org.jspecify.annotations.NullMarked;
