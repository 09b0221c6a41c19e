/** Lists the faults that apply to an operator's requests, and injects one of them. */
@NullMarked
package dev.kaptan.exploration.fault;

import org.jspecify.annotations.NullMarked;
