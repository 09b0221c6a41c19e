/** Cluster-wide allocation of Service IPs and node ports. Traffic routing happens elsewhere. */
@NullMarked
package dev.kaptan.api.engine.rest.service;

import org.jspecify.annotations.NullMarked;
