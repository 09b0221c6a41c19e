/** The replicated log interface that both engines implement. Entries are opaque bytes. */
@NullMarked
package dev.kaptan.state.log;

import org.jspecify.annotations.NullMarked;
