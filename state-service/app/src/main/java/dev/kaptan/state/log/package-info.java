/**
 * The replicated log interface that the Ratis and PostgreSQL engines implement. Entries are opaque
 * bytes.
 */
@NullMarked
package dev.kaptan.state.log;

import org.jspecify.annotations.NullMarked;
