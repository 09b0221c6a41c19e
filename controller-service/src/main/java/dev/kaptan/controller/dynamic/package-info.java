/** Reads and deletes objects of any discovered kind. It knows only their metadata. */
@NullMarked
package dev.kaptan.controller.dynamic;

import org.jspecify.annotations.NullMarked;
