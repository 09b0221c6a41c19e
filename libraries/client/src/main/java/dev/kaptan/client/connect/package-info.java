/** Opens API server connections from credentials. Retrying requests is left to the work queue. */
@NullMarked
package dev.kaptan.client.connect;

import org.jspecify.annotations.NullMarked;
