/**
 * Server-side apply (KEP-555): which manager owns which field, and how an applied configuration is
 * merged into an object; it knows schemas but no kind, and never stores anything.
 */
@NullMarked
package dev.kaptan.api.model.apply;

import org.jspecify.annotations.NullMarked;
