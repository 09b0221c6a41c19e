/**
 * The {@code login} command, a kubectl credential plugin that gets ID tokens from an OIDC provider.
 * It does not verify their signatures, which is the API server's task, and calls no cluster.
 */
@NullMarked
package dev.kaptan.cli.login;

import org.jspecify.annotations.NullMarked;
