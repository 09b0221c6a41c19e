/**
 * The namespace controller, which deletes the contents of terminating Namespaces and then removes
 * their finalizer. It never touches a Namespace that is not terminating.
 */
@NullMarked
package dev.kaptan.controller.namespace;

import org.jspecify.annotations.NullMarked;
