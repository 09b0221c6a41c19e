/**
 * etcd's v3 gRPC API. Converts requests to commands, results to responses and failures to etcd's
 * status codes and messages. Contains no storage logic.
 */
@NullMarked
package dev.kaptan.state.grpc;

import org.jspecify.annotations.NullMarked;
