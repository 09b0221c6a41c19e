/** Reports problems with users' objects as warning Events. Callers detect the problems. */
@NullMarked
package dev.kaptan.network.event;

import org.jspecify.annotations.NullMarked;
