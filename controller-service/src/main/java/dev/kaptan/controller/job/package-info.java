/**
 * The Job controller, which runs Pods until enough have succeeded or too many have failed. It never
 * restarts a container and never deletes a finished Pod.
 */
@NullMarked
package dev.kaptan.controller.job;

import org.jspecify.annotations.NullMarked;
