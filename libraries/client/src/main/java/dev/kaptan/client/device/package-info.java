/**
 * Reads and writes the references between Pods and ResourceClaims (dynamic resource allocation,
 * KEP-4381).
 */
@NullMarked
package dev.kaptan.client.device;

import org.jspecify.annotations.NullMarked;
