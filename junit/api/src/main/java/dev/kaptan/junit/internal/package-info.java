/**
 * The bridge to the cluster's class loader. It is not part of the API and may change in any
 * release.
 */
@NullMarked
package dev.kaptan.junit.internal;

import org.jspecify.annotations.NullMarked;
