/**
 * Drains a node through the API, as kubectl drain does. It never deletes a Pod that no controller
 * would re-create.
 */
@NullMarked
package dev.kaptan.standalone.drain;

import org.jspecify.annotations.NullMarked;
