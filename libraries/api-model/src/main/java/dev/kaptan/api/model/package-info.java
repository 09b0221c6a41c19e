/**
 * The API kinds and pure functions over their objects. This module does no I/O and does not depend
 * on Spring.
 */
@NullMarked
package dev.kaptan.api.model;

import org.jspecify.annotations.NullMarked;
