/**
 * Webhooks that the administrator trusts with questions about users: who a token belongs to, and
 * whether a user may do something. Users can neither name nor change them.
 */
@NullMarked
package dev.kaptan.gateway.webhook;

import org.jspecify.annotations.NullMarked;
