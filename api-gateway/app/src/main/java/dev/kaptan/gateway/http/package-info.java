/**
 * Translates HTTP requests to engine requests, and engine responses to HTTP. This package does not
 * interpret API objects.
 */
@NullMarked
package dev.kaptan.gateway.http;

import org.jspecify.annotations.NullMarked;
