/** Audit annotations that the engine attaches to a request. The audit log is written elsewhere. */
@NullMarked
package dev.kaptan.api.engine.endpoints.audit;

import org.jspecify.annotations.NullMarked;
