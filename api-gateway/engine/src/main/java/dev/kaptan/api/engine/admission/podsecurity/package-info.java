/**
 * The <a href="https://kubernetes.io/docs/concepts/security/pod-security-standards/">Pod Security
 * Standards</a>: determines a Namespace's level and a Pod's violations of it. Never reads from or
 * writes to the API.
 */
@NullMarked
package dev.kaptan.api.engine.admission.podsecurity;

import org.jspecify.annotations.NullMarked;
