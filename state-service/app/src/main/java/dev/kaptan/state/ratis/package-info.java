/**
 * The replicated log implemented on Apache Ratis. No Ratis type is exposed outside this package.
 */
@NullMarked
package dev.kaptan.state.ratis;

import org.jspecify.annotations.NullMarked;
