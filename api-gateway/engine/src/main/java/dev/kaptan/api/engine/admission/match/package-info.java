/**
 * Matches requests against the rules, selectors and CEL conditions of admission policies and
 * webhooks. It neither rejects nor mutates requests.
 */
@NullMarked
package dev.kaptan.api.engine.admission.match;

import org.jspecify.annotations.NullMarked;
