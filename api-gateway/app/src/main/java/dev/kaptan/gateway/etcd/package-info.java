/**
 * Implements the engine's store interface with etcd's v3 gRPC API. It treats values as opaque and
 * never retries a write.
 */
@NullMarked
package dev.kaptan.gateway.etcd;

import org.jspecify.annotations.NullMarked;
