/**
 * Audit logging of API requests according to upstream's audit policy. Without a policy, no audit
 * filter is installed.
 */
@NullMarked
package dev.kaptan.gateway.audit;

import org.jspecify.annotations.NullMarked;
