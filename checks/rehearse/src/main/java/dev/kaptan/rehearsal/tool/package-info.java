/**
 * Turns the user's arguments into versions, and runs Helm, kubectl and Git for them. It never
 * touches the user's kubeconfig, Helm's state or a work tree.
 */
@NullMarked
package dev.kaptan.rehearsal.tool;

import org.jspecify.annotations.NullMarked;
