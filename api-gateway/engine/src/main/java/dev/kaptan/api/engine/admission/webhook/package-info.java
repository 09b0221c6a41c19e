/**
 * Admission webhooks: asks servers of users about writes, which they may refuse or change ({@code
 * MutatingWebhookConfiguration}, {@code ValidatingWebhookConfiguration}). It never asks about the
 * configurations themselves: a bad webhook could not be removed any more.
 */
@NullMarked
package dev.kaptan.api.engine.admission.webhook;

import org.jspecify.annotations.NullMarked;
