/**
 * Maintains the replica count of ReplicaSets and ReplicationControllers. It never reads
 * Deployments.
 */
@NullMarked
package dev.kaptan.controller.replicas;

import org.jspecify.annotations.NullMarked;
