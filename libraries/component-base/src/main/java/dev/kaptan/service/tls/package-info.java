/** TLS contexts, and the verification of server certificates. This package reads no files. */
@NullMarked
package dev.kaptan.service.tls;

import org.jspecify.annotations.NullMarked;
