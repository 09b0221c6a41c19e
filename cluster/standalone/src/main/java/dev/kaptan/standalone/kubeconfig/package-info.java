/**
 * Adds a cluster to the user's kubeconfig and removes it again. It leaves all other entries
 * unchanged.
 */
@NullMarked
package dev.kaptan.standalone.kubeconfig;

import org.jspecify.annotations.NullMarked;
