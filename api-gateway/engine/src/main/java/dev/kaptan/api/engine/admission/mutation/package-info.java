/**
 * How webhooks and policies of users change the object of a write, and which of them look at it
 * again when others have changed it. It never decides what the change is.
 */
@NullMarked
package dev.kaptan.api.engine.admission.mutation;

import org.jspecify.annotations.NullMarked;
