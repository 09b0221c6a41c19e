/** Options that several commands share. */
@NullMarked
package dev.kaptan.cli.options;

import org.jspecify.annotations.NullMarked;
