package dev.kaptan.agent.image;

import dev.kaptan.runtime.RegistryCredentials;

/**
 * Credentials from one of a Pod's {@code imagePullSecrets}.
 *
 * @param secret namespace, name and UID of the Secret, separated by slashes
 */
record PullCredential(String secret, RegistryCredentials credentials) {}
