/** Commands that read and summarize the audit log. They never write to it. */
@NullMarked
package dev.kaptan.cli.audit;

import org.jspecify.annotations.NullMarked;
