/** What the engine tells the audit log about a request; it never writes the log. */
@NullMarked
package dev.kaptan.api.engine.endpoints.audit;

import org.jspecify.annotations.NullMarked;
