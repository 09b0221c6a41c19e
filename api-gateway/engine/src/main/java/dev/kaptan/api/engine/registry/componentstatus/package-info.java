/** Health of the control plane's components, as {@code kubectl get componentstatuses} shows it. */
@NullMarked
package dev.kaptan.api.engine.registry.componentstatus;

import org.jspecify.annotations.NullMarked;
