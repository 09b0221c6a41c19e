/** Computes the requests and the QoS class of fabric8's Pods. */
@NullMarked
package dev.kaptan.client.resource;

import org.jspecify.annotations.NullMarked;
