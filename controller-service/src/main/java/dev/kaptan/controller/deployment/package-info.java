/**
 * The Deployment controller, which performs rollouts through ReplicaSets. It never modifies a Pod.
 */
@NullMarked
package dev.kaptan.controller.deployment;

import org.jspecify.annotations.NullMarked;
