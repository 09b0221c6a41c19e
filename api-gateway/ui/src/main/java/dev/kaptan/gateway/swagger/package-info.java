/**
 * Serves Swagger UI as static files. The UI itself fetches documents and objects with its user's
 * credentials.
 */
@NullMarked
package dev.kaptan.gateway.swagger;

import org.jspecify.annotations.NullMarked;
