/**
 * Controller building blocks on top of the fabric8 client, comparable to client-go. All classes are
 * in subpackages:
 *
 * <ul>
 *   <li>{@code connect}: creates a {@code KubernetesClient} without client-side throttling
 *   <li>{@code account}: clients that authenticate as ServiceAccounts
 *   <li>{@code cache}: {@code Informers} keep one {@code Store} per resource, fed by list and watch
 *   <li>{@code work}: a {@code WorkQueue} of keys with backoff, and a {@code Controller} that
 *       reconciles them
 *   <li>{@code election}: Lease-based {@code LeaderElector}
 *   <li>{@code event}: non-blocking {@code EventRecorder}
 *   <li>{@code gateway}: Gateway and HTTPRoute semantics
 *   <li>{@code meta}: owner references, selectors, conditions, timestamps
 *   <li>{@code boot}: Spring beans for the above; the only package that depends on Spring
 * </ul>
 */
@NullMarked
package dev.kaptan.client;

import org.jspecify.annotations.NullMarked;
