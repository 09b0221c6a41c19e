/** Formats the services' log lines. It does not decide what is logged. */
@NullMarked
package dev.kaptan.cli.log;

import org.jspecify.annotations.NullMarked;
