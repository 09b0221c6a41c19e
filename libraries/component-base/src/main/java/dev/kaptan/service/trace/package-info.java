/** Exports traces to an OTLP collector. The services create the spans. */
@NullMarked
package dev.kaptan.service.trace;

import org.jspecify.annotations.NullMarked;
