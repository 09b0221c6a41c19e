/**
 * Installs the Gateway API CRDs, assigns addresses to Gateways, and reports in conditions what is
 * served and why the rest is not. It does not proxy requests; each host's node agent does.
 */
@NullMarked
package dev.kaptan.controller.gateway;

import org.jspecify.annotations.NullMarked;
