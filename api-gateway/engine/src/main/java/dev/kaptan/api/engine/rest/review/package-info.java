/** The review APIs for users, permissions and tokens. Reviews are evaluated and never stored. */
@NullMarked
package dev.kaptan.api.engine.rest.review;

import org.jspecify.annotations.NullMarked;
