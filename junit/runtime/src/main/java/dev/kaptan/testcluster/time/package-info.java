/**
 * The clock of a test cluster: real time plus an offset that the test advances. It does not depend
 * on the components that use it.
 */
@NullMarked
package dev.kaptan.testcluster.time;

import org.jspecify.annotations.NullMarked;
