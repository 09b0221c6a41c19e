/** Passes the requests of clients in this process to the handler chain, without TLS and HTTP. */
@NullMarked
package dev.kaptan.api.engine.server.inprocess;

import org.jspecify.annotations.NullMarked;
