/** Creates the objects that every cluster starts with. Never removes what users have added. */
@NullMarked
package dev.kaptan.api.engine.bootstrap;

import org.jspecify.annotations.NullMarked;
