/** Pod resource sums and quality of service classes. */
@NullMarked
package dev.kaptan.helpers.resource;

import org.jspecify.annotations.NullMarked;
