/** Code shared by servers that proxy requests over HTTP/1.1. */
@NullMarked
package dev.kaptan.service.proxy;

import org.jspecify.annotations.NullMarked;
