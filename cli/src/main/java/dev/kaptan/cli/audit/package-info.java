/** Reads the audit log for people; it never writes it. */
@NullMarked
package dev.kaptan.cli.audit;

import org.jspecify.annotations.NullMarked;
