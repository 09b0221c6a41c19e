/** Resolves and calls user-run webhooks, independent of the payload. */
@NullMarked
package dev.kaptan.api.engine.webhook;

import org.jspecify.annotations.NullMarked;
