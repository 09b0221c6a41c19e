/**
 * All authentication, impersonation and authorization of requests, built on Spring Security. This
 * package never reads a request body.
 */
@NullMarked
package dev.kaptan.gateway.security;

import org.jspecify.annotations.NullMarked;
