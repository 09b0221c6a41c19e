/** Computes the resource requests and the QoS class of Pods. */
@NullMarked
package dev.kaptan.client.resource;

import org.jspecify.annotations.NullMarked;
