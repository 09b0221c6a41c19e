/** Defaulting and validation of Pods and Pod templates. This package does not run Pods. */
@NullMarked
package dev.kaptan.api.model.builtin.pod;

import org.jspecify.annotations.NullMarked;
