/** The readiness and the status of a running cluster, and the export of its logs. */
@NullMarked
package dev.kaptan.standalone.run.status;

import org.jspecify.annotations.NullMarked;
