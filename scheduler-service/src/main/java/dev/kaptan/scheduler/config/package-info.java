/**
 * Parses upstream's {@code KubeSchedulerConfiguration}: profiles, plugin configuration and
 * extenders. Contains no scheduling logic.
 */
@NullMarked
package dev.kaptan.scheduler.config;

import org.jspecify.annotations.NullMarked;
