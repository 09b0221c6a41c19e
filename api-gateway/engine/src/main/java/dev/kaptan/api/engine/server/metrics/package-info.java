/** Records upstream's request metrics and serves them at {@code /metrics}. */
@NullMarked
package dev.kaptan.api.engine.server.metrics;

import org.jspecify.annotations.NullMarked;
