/** Defaulting and validation of the workload kinds, which create Pods from a template. */
@NullMarked
package dev.kaptan.api.model.builtin.workload;

import org.jspecify.annotations.NullMarked;
