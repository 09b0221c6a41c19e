/**
 * CEL device selectors (KEP-4381), used by API validation and by the scheduler. Does not depend on
 * API types.
 */
@NullMarked
package dev.kaptan.cel.device;

import org.jspecify.annotations.NullMarked;
