/**
 * Support for a test cluster's API server: store access for reports, and stub responses for
 * requests to nodes.
 */
@NullMarked
package dev.kaptan.junit.server;

import org.jspecify.annotations.NullMarked;
