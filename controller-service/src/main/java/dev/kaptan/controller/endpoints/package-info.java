/**
 * The Endpoints controller, which publishes the Pods of Services for older clients. It never
 * modifies the Endpoints of a Service without a selector.
 */
@NullMarked
package dev.kaptan.controller.endpoints;

import org.jspecify.annotations.NullMarked;
