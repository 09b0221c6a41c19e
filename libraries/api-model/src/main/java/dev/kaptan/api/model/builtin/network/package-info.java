/**
 * Defaulting and validation of Ingresses and NetworkPolicies. This package neither routes nor
 * filters traffic.
 */
@NullMarked
package dev.kaptan.api.model.builtin.network;

import org.jspecify.annotations.NullMarked;
