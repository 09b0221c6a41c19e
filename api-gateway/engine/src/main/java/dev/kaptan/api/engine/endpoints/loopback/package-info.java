/**
 * An API server on a plain HTTP port of the loopback interface: the one of kaptan-junit's clusters,
 * and of tests of everything that is a client. It never serves anybody else.
 */
@NullMarked
package dev.kaptan.api.engine.endpoints.loopback;

import org.jspecify.annotations.NullMarked;
