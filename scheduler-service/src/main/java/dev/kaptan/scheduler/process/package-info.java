/** Assembles, starts and stops the scheduler without Spring. Makes no scheduling decisions. */
@NullMarked
package dev.kaptan.scheduler.process;

import org.jspecify.annotations.NullMarked;
