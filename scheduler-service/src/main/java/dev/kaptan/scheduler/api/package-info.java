/**
 * Connects the scheduler to the Kubernetes API with informers and requests. Makes no scheduling
 * decisions.
 */
@NullMarked
package dev.kaptan.scheduler.api;

import org.jspecify.annotations.NullMarked;
