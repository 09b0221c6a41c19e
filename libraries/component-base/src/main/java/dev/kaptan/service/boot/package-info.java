/**
 * Checks that every Spring Boot service runs. Only those services have Spring on their class path.
 */
@NullMarked
package dev.kaptan.service.boot;

import org.jspecify.annotations.NullMarked;
