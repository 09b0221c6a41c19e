/** Limits each node's agent to what the Pods on its node need. Ignores roles. */
@NullMarked
package dev.kaptan.api.engine.authorization.node;

import org.jspecify.annotations.NullMarked;
