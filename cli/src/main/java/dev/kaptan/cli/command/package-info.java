/** One picocli class per command of {@code kaptan}. */
@NullMarked
package dev.kaptan.cli.command;

import org.jspecify.annotations.NullMarked;
