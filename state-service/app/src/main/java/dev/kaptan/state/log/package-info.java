/**
 * The interface of the replicated log, which both engines implement. It knows entries as bytes,
 * never what they mean.
 */
@NullMarked
package dev.kaptan.state.log;

import org.jspecify.annotations.NullMarked;
