/** The commands that only Kaptan, its images and its shell completion run. */
@NullMarked
package dev.kaptan.cli.command.hidden;

import org.jspecify.annotations.NullMarked;
