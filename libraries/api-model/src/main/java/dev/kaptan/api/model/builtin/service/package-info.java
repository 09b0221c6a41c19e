/**
 * Defaulting and validation of Services, Endpoints and EndpointSlices. This package does not
 * allocate addresses.
 */
@NullMarked
package dev.kaptan.api.model.builtin.service;

import org.jspecify.annotations.NullMarked;
