/** The entry point of the native executable, and what it does differently from a JVM (ADR 94). */
@NullMarked
package dev.kaptan.nativeimage;

import org.jspecify.annotations.NullMarked;
