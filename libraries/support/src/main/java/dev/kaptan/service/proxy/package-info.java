/** What servers share that pass requests on to others by HTTP/1.1. */
@NullMarked
package dev.kaptan.service.proxy;

import org.jspecify.annotations.NullMarked;
