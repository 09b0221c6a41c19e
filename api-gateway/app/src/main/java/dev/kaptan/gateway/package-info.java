/**
 * The Spring Boot application of the API server: configuration and wiring. It contains no logic
 * about API objects.
 */
@NullMarked
package dev.kaptan.gateway;

import org.jspecify.annotations.NullMarked;
