/**
 * A client of etcd's v3 gRPC API. Converts the model's requests and answers to messages and back.
 */
@NullMarked
package dev.kaptan.robustness.client;

import org.jspecify.annotations.NullMarked;
