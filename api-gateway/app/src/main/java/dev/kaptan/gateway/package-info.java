/**
 * The configuration and wiring of the API server, and its Spring Boot application. It contains no
 * logic about API objects.
 */
@NullMarked
package dev.kaptan.gateway;

import org.jspecify.annotations.NullMarked;
