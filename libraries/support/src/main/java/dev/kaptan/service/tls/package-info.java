/** Whom a client trusts to be the server that it wants; it reads no files. */
@NullMarked
package dev.kaptan.service.tls;

import org.jspecify.annotations.NullMarked;
