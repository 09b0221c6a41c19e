/** Decides which Ingresses Kaptan serves, for the controller and the hosts alike. */
@NullMarked
package dev.kaptan.routing.ingress;

import org.jspecify.annotations.NullMarked;
