/**
 * Assembles all controllers, as the plain {@link dev.kaptan.controller.ControllerManager} and as a
 * Spring Boot application. It contains no controller logic.
 */
@NullMarked
package dev.kaptan.controller;

import org.jspecify.annotations.NullMarked;
