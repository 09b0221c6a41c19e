/**
 * A reimplementation of tests from Kubernetes' public conformance list, using a public client. It
 * has no dependency on the server under test.
 */
@NullMarked
package dev.kaptan.conformance;

import org.jspecify.annotations.NullMarked;
