/**
 * The protobuf encoding of built-in kinds ({@code application/vnd.kubernetes.protobuf}), which
 * client-go prefers. Decodes bodies into JSON trees, and encodes stored JSON without building
 * trees.
 */
@NullMarked
package dev.kaptan.api.model.protobuf;

import org.jspecify.annotations.NullMarked;
