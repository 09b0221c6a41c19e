/** Creates TLS contexts from PEM files; never identifies users. */
@NullMarked
package dev.kaptan.gateway.tls;

import org.jspecify.annotations.NullMarked;
