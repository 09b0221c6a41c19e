/**
 * SPDY/3.1 as Kubernetes' streams speak it, over whatever carries its bytes. It knows no sockets.
 */
@NullMarked
package dev.kaptan.runtime.spdy;

import org.jspecify.annotations.NullMarked;
