/** Assembles one store member from its components in plain Java. It runs without Spring. */
@NullMarked
package dev.kaptan.state.node;

import org.jspecify.annotations.NullMarked;
