/**
 * Serves the page that shows the cluster, and signs its users in. The page itself reads and writes
 * objects through the API, with its user's rights.
 */
@NullMarked
package dev.kaptan.gateway.ui;

import org.jspecify.annotations.NullMarked;
