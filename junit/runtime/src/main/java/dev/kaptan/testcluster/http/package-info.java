/** Relays the requests of a loopback port to an API server in another process. */
@NullMarked
package dev.kaptan.testcluster.http;

import org.jspecify.annotations.NullMarked;
