/**
 * Serves the cluster web UI and manages its login sessions. The UI itself reads and writes objects
 * through the API with its user's permissions.
 */
@NullMarked
package dev.kaptan.gateway.ui;

import org.jspecify.annotations.NullMarked;
