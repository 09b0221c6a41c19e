/** Startup failures and the handling of stop signals. */
@NullMarked
package dev.kaptan.standalone.startup;

import org.jspecify.annotations.NullMarked;
