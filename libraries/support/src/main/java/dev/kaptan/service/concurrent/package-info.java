/** Concurrency that services and libraries share. */
@NullMarked
package dev.kaptan.service.concurrent;

import org.jspecify.annotations.NullMarked;
