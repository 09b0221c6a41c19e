/**
 * Gives a cluster the custom kinds that its controllers serve. Never touches a definition that the
 * cluster has already.
 */
@NullMarked
package dev.kaptan.controller.crd;

import org.jspecify.annotations.NullMarked;
