/** Takes up configuration files that change while the server runs; knows none of their formats. */
@NullMarked
package dev.kaptan.gateway.reload;

import org.jspecify.annotations.NullMarked;
