/** Authorization: decides what users may do, with a reason; never verifies credentials. */
@NullMarked
package dev.kaptan.api.engine.authorization;

import org.jspecify.annotations.NullMarked;
