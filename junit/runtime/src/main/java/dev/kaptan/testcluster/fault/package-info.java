/** Injects the faults that a test scripts. */
@NullMarked
package dev.kaptan.testcluster.fault;

import org.jspecify.annotations.NullMarked;
