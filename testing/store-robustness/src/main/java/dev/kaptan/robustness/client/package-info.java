/**
 * A client of etcd's v3 gRPC API. Converts between the model's requests and responses and protobuf
 * messages.
 */
@NullMarked
package dev.kaptan.robustness.client;

import org.jspecify.annotations.NullMarked;
