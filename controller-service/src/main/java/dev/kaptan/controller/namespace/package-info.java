/**
 * The namespace controller, which deletes the contents of terminating Namespaces and then removes
 * their finalizer. It never initiates a deletion.
 */
@NullMarked
package dev.kaptan.controller.namespace;

import org.jspecify.annotations.NullMarked;
