/**
 * Kinds that users define: follows CustomResourceDefinitions, decides their names, serves their
 * versions and deletes their objects; it never looks into other kinds.
 */
@NullMarked
package dev.kaptan.api.engine.extension.crd;

import org.jspecify.annotations.NullMarked;
