/** Creates TLS contexts from PEM files. This package does not authenticate users. */
@NullMarked
package dev.kaptan.gateway.tls;

import org.jspecify.annotations.NullMarked;
