/**
 * The operating system abstraction. Every system call, kernel file and service manager that the CLI
 * uses is behind {@link dev.kaptan.cli.platform.Platform}.
 */
@NullMarked
package dev.kaptan.cli.platform;

import org.jspecify.annotations.NullMarked;
