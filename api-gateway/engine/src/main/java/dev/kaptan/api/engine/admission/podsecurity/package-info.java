/**
 * The <a href="https://kubernetes.io/docs/concepts/security/pod-security-standards/">Pod Security
 * Standards</a>: which level a Namespace asks for, and what of a Pod breaks it. Pure: it never
 * reads or writes the API.
 */
@NullMarked
package dev.kaptan.api.engine.admission.podsecurity;

import org.jspecify.annotations.NullMarked;
