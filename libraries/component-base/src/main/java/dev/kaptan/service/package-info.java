/** Process-level utilities shared by all services. */
@NullMarked
package dev.kaptan.service;

import org.jspecify.annotations.NullMarked;
