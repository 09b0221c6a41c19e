/**
 * What stands around the API server of a test's cluster: its store for reports, and answers of
 * nodes. It runs no containers and connects nobody with one.
 */
@NullMarked
package dev.kaptan.junit.server;

import org.jspecify.annotations.NullMarked;
