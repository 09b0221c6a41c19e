/** Outbound HTTP calls to third-party servers. Trust decisions are made elsewhere. */
@NullMarked
package dev.kaptan.service.httpclient;

import org.jspecify.annotations.NullMarked;
