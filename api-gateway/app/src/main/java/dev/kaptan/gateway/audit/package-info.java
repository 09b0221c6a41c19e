/**
 * Writes down who asked for what, as upstream's audit policy says. Without a policy it is not on
 * the way of requests at all.
 */
@NullMarked
package dev.kaptan.gateway.audit;

import org.jspecify.annotations.NullMarked;
