/** Tables for the terminal, in the format of kubectl. */
@NullMarked
package dev.kaptan.cli.output;

import org.jspecify.annotations.NullMarked;
