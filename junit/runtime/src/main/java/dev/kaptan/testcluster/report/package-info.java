/** Describes the objects of a namespace for a failed test. */
@NullMarked
package dev.kaptan.testcluster.report;

import org.jspecify.annotations.NullMarked;
