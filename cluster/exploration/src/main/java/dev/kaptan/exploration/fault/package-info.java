/** Lists an operator's writes, and injects one fault at one of them. */
@NullMarked
package dev.kaptan.exploration.fault;

import org.jspecify.annotations.NullMarked;
