/**
 * The API aggregation layer: resolves the servers behind APIServices, checks their availability and
 * caches their discovery documents. It does not proxy requests itself.
 */
@NullMarked
package dev.kaptan.api.engine.extension.aggregation;

import org.jspecify.annotations.NullMarked;
