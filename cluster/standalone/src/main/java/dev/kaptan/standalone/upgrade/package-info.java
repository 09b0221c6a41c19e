/**
 * Decides when a host of a cluster with several hosts may restart. It never starts or stops a
 * process.
 */
@NullMarked
package dev.kaptan.standalone.upgrade;

import org.jspecify.annotations.NullMarked;
