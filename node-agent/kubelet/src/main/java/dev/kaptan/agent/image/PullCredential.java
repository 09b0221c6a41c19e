package dev.kaptan.agent.image;

import dev.kaptan.runtime.RegistryCredentials;

import org.jspecify.annotations.Nullable;

/**
 * Credentials from one of a Pod's {@code imagePullSecrets}, or of the node.
 *
 * @param secret namespace, name and UID of the Secret, separated by slashes; null for a login of
 *     the node
 */
record PullCredential(@Nullable String secret, RegistryCredentials credentials) {}
