/** Progress, failures and the stop signal of a cluster process. */
@NullMarked
package dev.kaptan.cli.startup;

import org.jspecify.annotations.NullMarked;
