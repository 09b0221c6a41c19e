/** Serves the files of web pages, which are the same for everybody. */
@NullMarked
package dev.kaptan.gateway.assets;

import org.jspecify.annotations.NullMarked;
