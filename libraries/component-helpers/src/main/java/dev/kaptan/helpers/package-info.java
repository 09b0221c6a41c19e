/**
 * Kubernetes rules and value types that several services share, like upstream's component-helpers.
 * They depend only on the JDK and perform no I/O.
 */
@NullMarked
package dev.kaptan.helpers;

import org.jspecify.annotations.NullMarked;
