/** The port through which a client calls an API server in its own process, without a socket. */
@NullMarked
package dev.kaptan.service.inprocess;

import org.jspecify.annotations.NullMarked;
