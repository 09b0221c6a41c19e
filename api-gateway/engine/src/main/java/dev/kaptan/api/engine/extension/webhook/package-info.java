/** How webhooks that users run are found and called; it never knows what they are asked. */
@NullMarked
package dev.kaptan.api.engine.extension.webhook;

import org.jspecify.annotations.NullMarked;
