/** Concurrency utilities shared by services and libraries. */
@NullMarked
package dev.kaptan.service.concurrent;

import org.jspecify.annotations.NullMarked;
