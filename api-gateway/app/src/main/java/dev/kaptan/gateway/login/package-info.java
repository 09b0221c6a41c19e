/**
 * Signs users of the web UI and Swagger UI in through an OIDC provider, with Spring Security's
 * OAuth 2.0 login (ADR 95). It only obtains ID tokens: the API accepts nothing but bearer tokens
 * and certificates, and no cookie is set.
 */
@NullMarked
package dev.kaptan.gateway.login;

import org.jspecify.annotations.NullMarked;
