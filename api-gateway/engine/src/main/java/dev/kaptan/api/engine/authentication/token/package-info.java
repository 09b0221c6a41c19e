/** Signs and verifies tokens of service accounts; never decides who may request one. */
@NullMarked
package dev.kaptan.api.engine.authentication.token;

import org.jspecify.annotations.NullMarked;
