/**
 * The API's error model: Status objects and field errors with upstream's messages. This package
 * describes errors but does not detect them.
 */
@NullMarked
package dev.kaptan.api.model.status;

import org.jspecify.annotations.NullMarked;
