/**
 * Audit logging of API requests according to upstream's audit policy. Without a policy, it is not
 * in the request path at all.
 */
@NullMarked
package dev.kaptan.gateway.audit;

import org.jspecify.annotations.NullMarked;
