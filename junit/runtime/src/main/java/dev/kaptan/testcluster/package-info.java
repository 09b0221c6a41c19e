/**
 * An in-memory cluster for tests: the runtime behind kaptan-junit and {@code kaptan envtest}. It
 * trusts its clients and must not be used in production.
 */
@NullMarked
package dev.kaptan.testcluster;

import org.jspecify.annotations.NullMarked;
