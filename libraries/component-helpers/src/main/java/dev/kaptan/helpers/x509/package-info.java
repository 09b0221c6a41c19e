/**
 * Decides whether certificates and keys that users store in objects are valid, as Go's {@code
 * crypto/x509} does. The JDK accepts and rejects others. This package never establishes trust.
 */
@NullMarked
package dev.kaptan.helpers.x509;

import org.jspecify.annotations.NullMarked;
