/** Deletes Pods that do not tolerate their Node's NoExecute taints. It never sets a taint. */
@NullMarked
package dev.kaptan.controller.tainteviction;

import org.jspecify.annotations.NullMarked;
