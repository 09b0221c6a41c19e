/** Files of objects as users write them; names mistakes by file and line. */
@NullMarked
package dev.kaptan.client.manifest;

import org.jspecify.annotations.NullMarked;
