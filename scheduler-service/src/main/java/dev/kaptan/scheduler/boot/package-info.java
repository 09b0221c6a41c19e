/** Spring Boot wiring: properties, beans and lifecycle. The only package that depends on Spring. */
@NullMarked
package dev.kaptan.scheduler.boot;

import org.jspecify.annotations.NullMarked;
