/**
 * Stores the versions of a Pod template as ControllerRevisions, which {@code kubectl rollout}
 * reads. It never modifies the StatefulSets and DaemonSets that own them.
 */
@NullMarked
package dev.kaptan.controller.revisions;

import org.jspecify.annotations.NullMarked;
