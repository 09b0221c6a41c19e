/**
 * Installs the Gateway API CRDs, assigns addresses to Gateways, and reports the status of Gateways
 * and routes. It does not proxy requests; each host's node agent does.
 */
@NullMarked
package dev.kaptan.controller.gateway;

import org.jspecify.annotations.NullMarked;
