/**
 * The protobuf form of built-in kinds ({@code application/vnd.kubernetes.protobuf}), which
 * client-go prefers: reads bodies into JSON trees, and writes stored JSON without making trees of
 * it.
 */
@NullMarked
package dev.kaptan.api.model.protobuf;

import org.jspecify.annotations.NullMarked;
