/** Protects servers from slow, silent, numerous and disconnected clients. */
@NullMarked
package dev.kaptan.service.http;

import org.jspecify.annotations.NullMarked;
