/** Resolves and calls user-run webhooks, independent of the payload. */
@NullMarked
package dev.kaptan.api.engine.extension.webhook;

import org.jspecify.annotations.NullMarked;
