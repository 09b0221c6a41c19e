/**
 * Reads and writes fabric8's model classes as JSON through generated accessors, with the same
 * results as fabric8. It leaves classes without an accessor to Jackson's reflection.
 */
@NullMarked
package dev.kaptan.client.json;

import org.jspecify.annotations.NullMarked;
