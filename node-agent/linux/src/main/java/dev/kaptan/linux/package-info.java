/**
 * The system calls that the JDK has no API for. All of Kaptan makes them through {@link
 * dev.kaptan.linux.CFunction}. They use the Foreign Function API of Java 22, so they are kept apart
 * from the node agent's Pod logic, which also runs on Java 21.
 */
@NullMarked
package dev.kaptan.linux;

import org.jspecify.annotations.NullMarked;
