/**
 * Resolves what a Pod references: ConfigMaps, Secrets, its own fields and its containers'
 * resources. It is read-only.
 */
@NullMarked
package dev.kaptan.agent.reference;

import org.jspecify.annotations.NullMarked;
