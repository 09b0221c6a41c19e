/**
 * Tests of Kubernetes' public conformance list, written anew against a public client. It knows
 * nothing of the server that it examines.
 */
@NullMarked
package dev.kaptan.conformance;

import org.jspecify.annotations.NullMarked;
