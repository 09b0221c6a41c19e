/**
 * The operating system abstraction. Every system call, kernel file and service manager that the CLI
 * uses is behind {@link dev.kaptan.standalone.platform.Platform}.
 */
@NullMarked
package dev.kaptan.standalone.platform;

import org.jspecify.annotations.NullMarked;
