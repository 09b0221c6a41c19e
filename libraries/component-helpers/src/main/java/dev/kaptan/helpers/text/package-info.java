/** Text for the terminal. */
@NullMarked
package dev.kaptan.helpers.text;

import org.jspecify.annotations.NullMarked;
