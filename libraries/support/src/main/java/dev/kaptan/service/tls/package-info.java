/** Client-side verification of TLS server certificates. This package reads no files. */
@NullMarked
package dev.kaptan.service.tls;

import org.jspecify.annotations.NullMarked;
