/** Calls of other people's servers; it never decides whom to trust. */
@NullMarked
package dev.kaptan.service.httpclient;

import org.jspecify.annotations.NullMarked;
