/** Reviews: questions about users, permissions and tokens, which are answered and not stored. */
@NullMarked
package dev.kaptan.api.engine.review;

import org.jspecify.annotations.NullMarked;
