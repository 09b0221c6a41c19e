/**
 * Compiles kind declarations and the published Kubernetes model into the index that api-model
 * ships. It runs only at build time and is not part of the product.
 */
@NullMarked
package dev.kaptan.api.model.generator;

import org.jspecify.annotations.NullMarked;
