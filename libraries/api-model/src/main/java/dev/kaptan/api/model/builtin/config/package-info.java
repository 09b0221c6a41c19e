/**
 * Validation of the keys, sizes and types of ConfigMaps and Secrets. This package does no
 * encryption.
 */
@NullMarked
package dev.kaptan.api.model.builtin.config;

import org.jspecify.annotations.NullMarked;
