/** Serves the static files of web UIs, which are the same for all users. */
@NullMarked
package dev.kaptan.gateway.assets;

import org.jspecify.annotations.NullMarked;
