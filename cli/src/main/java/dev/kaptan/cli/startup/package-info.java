/** Startup failures and the handling of stop signals. */
@NullMarked
package dev.kaptan.cli.startup;

import org.jspecify.annotations.NullMarked;
