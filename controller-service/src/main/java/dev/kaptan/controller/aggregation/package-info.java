/**
 * Computes and writes the rules of aggregated ClusterRoles. It makes no authorization decisions.
 */
@NullMarked
package dev.kaptan.controller.aggregation;

import org.jspecify.annotations.NullMarked;
