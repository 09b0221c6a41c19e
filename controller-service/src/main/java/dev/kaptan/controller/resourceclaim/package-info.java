/**
 * Creates ResourceClaims from the templates that Pods reference, and deallocates claims that no Pod
 * needs any more (KEP-4381). It never allocates devices.
 */
@NullMarked
package dev.kaptan.controller.resourceclaim;

import org.jspecify.annotations.NullMarked;
