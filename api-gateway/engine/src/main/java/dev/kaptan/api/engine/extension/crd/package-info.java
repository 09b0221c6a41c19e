/**
 * Custom resources: watches CustomResourceDefinitions, resolves their names, serves their versions
 * and cleans up their objects. Built-in kinds are handled elsewhere.
 */
@NullMarked
package dev.kaptan.api.engine.extension.crd;

import org.jspecify.annotations.NullMarked;
