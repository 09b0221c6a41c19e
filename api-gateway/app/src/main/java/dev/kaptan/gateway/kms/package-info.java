/** Encrypts objects with keys that a plug-in keeps (KMS v2); no key of a plug-in comes here. */
@NullMarked
package dev.kaptan.gateway.kms;

import org.jspecify.annotations.NullMarked;
