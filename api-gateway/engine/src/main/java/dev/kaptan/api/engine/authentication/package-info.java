/** Authentication: identifies users; never decides what they may do. */
@NullMarked
package dev.kaptan.api.engine.authentication;

import org.jspecify.annotations.NullMarked;
