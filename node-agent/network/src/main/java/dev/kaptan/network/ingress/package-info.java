/**
 * Serves Ingresses: an HTTP server that passes each request on to a Pod by host and path. It never
 * writes objects; a controller tells users the address.
 */
@NullMarked
package dev.kaptan.network.ingress;

import org.jspecify.annotations.NullMarked;
