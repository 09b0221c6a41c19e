/** Serves Swagger UI as static files; the page itself reads documents and objects as its user. */
@NullMarked
package dev.kaptan.gateway.swagger;

import org.jspecify.annotations.NullMarked;
