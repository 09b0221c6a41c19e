/**
 * The EndpointSlice controllers, which publish the Pods of Services. They never modify slices that
 * other controllers manage.
 */
@NullMarked
package dev.kaptan.controller.endpointslice;

import org.jspecify.annotations.NullMarked;
