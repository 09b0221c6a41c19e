/**
 * Sorts the tests into tiers and shards, runs them and reads their reports. It runs from source,
 * and needs only the JDK.
 */
@NullMarked
package dev.kaptan.build.tests;

import org.jspecify.annotations.NullMarked;
