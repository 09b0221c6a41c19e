/**
 * Lets each part of a component authenticate as its own ServiceAccount. Permissions are defined
 * elsewhere.
 */
@NullMarked
package dev.kaptan.client.serviceaccount;

import org.jspecify.annotations.NullMarked;
