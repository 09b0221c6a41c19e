/**
 * What the patched classes of the client libraries call (ADR 146). It is not part of the API and
 * may change in any release.
 */
@NullMarked
package dev.kaptan.junit.hook;

import org.jspecify.annotations.NullMarked;
