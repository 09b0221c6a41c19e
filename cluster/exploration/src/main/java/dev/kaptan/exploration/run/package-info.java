/**
 * The engine of exploration: runs scenarios with and without a fault, and decides whether a fault
 * is to blame.
 */
@NullMarked
package dev.kaptan.exploration.run;

import org.jspecify.annotations.NullMarked;
