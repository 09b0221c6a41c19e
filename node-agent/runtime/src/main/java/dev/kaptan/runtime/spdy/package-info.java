/** SPDY/3.1 as used by Kubernetes streams, over any byte transport. Independent of sockets. */
@NullMarked
package dev.kaptan.runtime.spdy;

import org.jspecify.annotations.NullMarked;
