/** Parses certificate signing requests. Approval is decided elsewhere. */
@NullMarked
package dev.kaptan.service.certificate;

import org.jspecify.annotations.NullMarked;
