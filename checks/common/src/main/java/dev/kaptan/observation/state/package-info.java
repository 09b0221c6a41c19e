/** The state in which a run ends, and its comparison with that of other runs. */
@NullMarked
package dev.kaptan.observation.state;

import org.jspecify.annotations.NullMarked;
