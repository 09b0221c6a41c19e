/** Tells people what a cluster looks like, from its objects alone; never asks the API. */
@NullMarked
package dev.kaptan.junit.report;

import org.jspecify.annotations.NullMarked;
