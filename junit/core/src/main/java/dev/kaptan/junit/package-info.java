/**
 * A Kubernetes cluster inside a JUnit test: {@link dev.kaptan.junit.KaptanTest} for test classes,
 * {@link dev.kaptan.junit.Kaptan} for everything else. Runs no containers.
 */
@NullMarked
package dev.kaptan.junit;

import org.jspecify.annotations.NullMarked;
