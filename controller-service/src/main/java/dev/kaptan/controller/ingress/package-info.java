/**
 * Provides the IngressClass and assigns addresses to Ingresses. It does not proxy requests; each
 * host's node agent does.
 */
@NullMarked
package dev.kaptan.controller.ingress;

import org.jspecify.annotations.NullMarked;
