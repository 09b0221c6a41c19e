/**
 * The time of a test's cluster: real, and moved ahead by the test; never knows what waits for it.
 */
@NullMarked
package dev.kaptan.junit.time;

import org.jspecify.annotations.NullMarked;
