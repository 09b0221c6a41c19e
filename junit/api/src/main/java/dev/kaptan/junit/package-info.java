/**
 * A Kubernetes cluster inside a JUnit test. Annotate a test class with {@link
 * dev.kaptan.junit.KaptanTest}, or start a cluster directly with {@link dev.kaptan.junit.Kaptan}.
 * Nodes are simulated and no containers run.
 */
@NullMarked
package dev.kaptan.junit;

import org.jspecify.annotations.NullMarked;
