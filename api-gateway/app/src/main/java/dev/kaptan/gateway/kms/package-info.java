/** Encrypts objects at rest through a KMS v2 plugin. The plugin's keys never reach this process. */
@NullMarked
package dev.kaptan.gateway.kms;

import org.jspecify.annotations.NullMarked;
