/**
 * The Node authorizer, which limits each kubelet to what the Pods on its node need. Independent of
 * RBAC.
 */
@NullMarked
package dev.kaptan.api.engine.authorization.node;

import org.jspecify.annotations.NullMarked;
