/**
 * Starts a cluster inside a Spring Boot application, and extends it with the beans of the
 * application.
 */
@NullMarked
package dev.kaptan.spring;

import org.jspecify.annotations.NullMarked;
