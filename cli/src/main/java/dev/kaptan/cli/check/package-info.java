/**
 * Compares a running cluster with the checks of the CIS Kubernetes Benchmark that apply to it. It
 * looks at files, objects and answers, and changes nothing.
 */
@NullMarked
package dev.kaptan.cli.check;

import org.jspecify.annotations.NullMarked;
