/** How the services' log lines look. What is logged is decided elsewhere. */
@NullMarked
package dev.kaptan.cli.log;

import org.jspecify.annotations.NullMarked;
