/**
 * Stores the versions of a Pod template as ControllerRevisions, which {@code kubectl rollout}
 * reads. It never writes the owners of the template.
 */
@NullMarked
package dev.kaptan.controller.revisions;

import org.jspecify.annotations.NullMarked;
