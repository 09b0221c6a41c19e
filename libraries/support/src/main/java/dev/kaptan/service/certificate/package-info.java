/** Reads certificate requests; never decides who gets a certificate. */
@NullMarked
package dev.kaptan.service.certificate;

import org.jspecify.annotations.NullMarked;
