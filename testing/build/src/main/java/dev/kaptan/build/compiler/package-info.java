/** Compiles all modules of a build in one JVM. It runs from source, and needs only the JDK. */
@NullMarked
package dev.kaptan.build.compiler;

import org.jspecify.annotations.NullMarked;
