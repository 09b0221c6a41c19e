/** How the services' log lines look. What is logged is decided elsewhere. */
@NullMarked
package dev.kaptan.standalone.log;

import org.jspecify.annotations.NullMarked;
