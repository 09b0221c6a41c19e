/** Rules of claims to volumes, wherever they stand; it never binds or provisions anything. */
@NullMarked
package dev.kaptan.api.model.builtin.claim;

import org.jspecify.annotations.NullMarked;
