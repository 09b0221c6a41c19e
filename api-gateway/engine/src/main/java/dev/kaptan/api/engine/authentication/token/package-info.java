/** Signs and verifies ServiceAccount tokens. Who may request one is decided elsewhere. */
@NullMarked
package dev.kaptan.api.engine.authentication.token;

import org.jspecify.annotations.NullMarked;
