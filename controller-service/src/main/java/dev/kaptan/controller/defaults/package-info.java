/**
 * Creates the default objects of every namespace: the ServiceAccount and the root CA ConfigMap. It
 * deletes nothing.
 */
@NullMarked
package dev.kaptan.controller.defaults;

import org.jspecify.annotations.NullMarked;
