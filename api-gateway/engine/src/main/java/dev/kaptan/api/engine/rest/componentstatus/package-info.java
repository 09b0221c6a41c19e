/** Health of the control plane's components, as {@code kubectl get componentstatuses} shows it. */
@NullMarked
package dev.kaptan.api.engine.rest.componentstatus;

import org.jspecify.annotations.NullMarked;
