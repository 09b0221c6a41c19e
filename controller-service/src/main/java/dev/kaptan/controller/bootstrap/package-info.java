/**
 * Signs the ConfigMap {@code cluster-info} with each bootstrap token, so that joining nodes can
 * verify the cluster, and deletes expired tokens. It never creates a token.
 */
@NullMarked
package dev.kaptan.controller.bootstrap;

import org.jspecify.annotations.NullMarked;
