/** Reviews: questions about users, permissions and tokens, which are answered and not stored. */
@NullMarked
package dev.kaptan.api.engine.authorization.review;

import org.jspecify.annotations.NullMarked;
