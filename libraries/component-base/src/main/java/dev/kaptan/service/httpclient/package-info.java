/** Outbound HTTP calls to third-party servers. Callers configure TLS verification. */
@NullMarked
package dev.kaptan.service.httpclient;

import org.jspecify.annotations.NullMarked;
