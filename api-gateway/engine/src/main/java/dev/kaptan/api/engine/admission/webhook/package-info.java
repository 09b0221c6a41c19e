/**
 * Admission webhooks, which may reject or mutate writes ({@code MutatingWebhookConfiguration},
 * {@code ValidatingWebhookConfiguration}). They are never called for the configurations themselves,
 * so that a broken webhook can always be removed.
 */
@NullMarked
package dev.kaptan.api.engine.admission.webhook;

import org.jspecify.annotations.NullMarked;
