/**
 * Decodes request bodies into objects of a kind, with upstream's errors and warnings. This package
 * does not apply defaults.
 */
@NullMarked
package dev.kaptan.api.model.decode;

import org.jspecify.annotations.NullMarked;
