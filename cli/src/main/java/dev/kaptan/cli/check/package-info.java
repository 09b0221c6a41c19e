/**
 * Runs the applicable checks of the CIS Kubernetes Benchmark against a running cluster. The checks
 * inspect files, objects and responses, and change nothing.
 */
@NullMarked
package dev.kaptan.cli.check;

import org.jspecify.annotations.NullMarked;
