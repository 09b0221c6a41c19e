/**
 * Compiles the kind declarations and the Kubernetes Java model into the kind index in the api-model
 * jar. It runs only at build time and is not part of the product.
 */
@NullMarked
package dev.kaptan.api.model.generator;

import org.jspecify.annotations.NullMarked;
