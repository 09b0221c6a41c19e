/** The root command of {@code kaptan}. Each group of its help has a package below. */
@NullMarked
package dev.kaptan.cli.command;

import org.jspecify.annotations.NullMarked;
